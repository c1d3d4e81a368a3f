@import org.etcdbench.report.doc.Table
@import org.etcdbench.report.doc.Table.Cell
@import org.etcdbench.report.write.StackedTable
@param Table table
!{boolean stacked = StackedTable.applies(table);}
<div class="scroll${stacked ? " stacked" : ""}" style="${stacked ? StackedTable.variables(table) : null}" role="region" tabindex="0" aria-label="${table.caption().isEmpty() ? "Table" : table.caption()}">
<table border="1" cellpadding="4" cellspacing="0">
@if(!table.caption().isEmpty())
<caption>${table.caption()}</caption>
@endif
<thead>
<tr>
@for(Table.Head head : table.heads())<th scope="col" class="${head.numeric() ? "n" : null}" title="${head.help().isEmpty() ? null : head.help()}">${head.fullText()}</th>
@endfor
</tr>
</thead>
@for(Table.Body body : table.bodies())
<tbody>
@if(!body.label().isEmpty())
<tr><th class="group" scope="rowgroup" colspan="${table.heads().size()}">${body.label()}</th></tr>
@endif
@for(Table.Line line : body.lines())
<tr class="${line.comparing() ? "ratio" : null}">@for(var each : gg.jte.support.ForSupport.of(line.cells()))@if(each.isFirst())<th scope="row">${each.get().text()}</th>@else@template.cell(cell = each.get(), numeric = table.heads().get(each.getIndex()).numeric())@endif @endfor</tr>
@endfor
</tbody>
@endfor
</table>
</div>
@if(!table.legend().isEmpty())
<p class="note">${table.legend()}</p>
@endif
