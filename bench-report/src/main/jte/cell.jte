@import org.etcdbench.report.doc.Table.Cell
@import org.etcdbench.report.doc.Tone
@param Cell cell
@param boolean numeric
<td class="${numeric ? "n" : null}" align="${numeric ? "right" : null}">@if(cell.tone() != Tone.NEUTRAL)<span class="${cell.tone().cssClass()}">${cell.text()}</span>@else${cell.text()}@endif@if(!cell.below().isEmpty()) <small>${cell.below()}</small>@endif</td>
