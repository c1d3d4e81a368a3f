@import org.etcdbench.report.doc.Block
@import org.etcdbench.report.doc.Figure
@import org.etcdbench.report.doc.Table
@import java.util.List
@param List<Block> blocks
@for(Block block : blocks)
@if(block instanceof Block.Answer answer)
@template.answer(answer = answer)
@elseif(block instanceof Block.Graphic graphic)
@template.blocks(blocks = graphic.page().get())
@elseif(block instanceof Block.Fitted fitted)
@template.blocks(blocks = fitted.full())
@elseif(block instanceof Block.Bars bars && !bars.tables().isEmpty())
<div id="figures">@if(!bars.title().isEmpty())<h2>${bars.title()}</h2>@endif
@for(var picture : bars.tables())
@template.picture(picture = picture)
@endfor
</div>
@elseif(block instanceof Block.Prose prose && !prose.text().isEmpty())
<p>${prose.text()}</p>
@elseif(block instanceof Block.Items list)
<ul>
@for(String item : list.items())
<li>${item}</li>
@endfor
</ul>
@elseif(block instanceof Block.Notes notes && !notes.notes().isEmpty())
<ul class="notes">
@for(Block.Note note : notes.notes())
<li class="${note.tone().cssClass()}"><b class="word"><span aria-hidden="true">${note.tone().sign()}</span> ${note.word()}</b>@if(!note.head().isEmpty()) <code>${note.head()}</code>@endif ${note.text()}@if(!note.scope().isEmpty()) <span class="scope">(${note.scope()})</span>@endif</li>
@endfor
</ul>
@elseif(block instanceof Table table)
@template.table(table = table)
@elseif(block instanceof Block.Plots plots)
<div class="plots">
@for(Figure figure : plots.figures())
<figure>
<figcaption>${figure.caption()}</figcaption>
$unsafe{figure.chart().svg(figure.id(), plots.charts())}
@for(String narrow : figure.chart().narrowSvg(figure.id() + "-narrow", plots.charts()).stream().toList())
<div class="narrow" hidden="hidden">$unsafe{narrow}</div>
@endfor
</figure>
@endfor
</div>
@elseif(block instanceof Block.Facts facts && !facts.facts().isEmpty())
<dl>
@for(Block.Fact fact : facts.facts())
<dt>@if(fact.link().isEmpty())${fact.name()}@else<a href="${fact.link()}">${fact.name()}</a>@endif</dt>
<dd>${fact.value()}@if(!fact.command().isEmpty()) <code>${fact.command()}</code>@endif</dd>
@endfor
</dl>
@elseif(block instanceof Block.Verbatim verbatim)
<p class="label">${verbatim.label()}</p>
<pre tabindex="0"><code>${verbatim.text()}</code></pre>
@elseif(block instanceof Block.Group group)
<h3>${group.title()}</h3>
@template.blocks(blocks = group.blocks())
@elseif(block instanceof Block.Folded folded)
<details>
<summary>${folded.title()}</summary>
@template.blocks(blocks = folded.blocks())
</details>
@endif
@endfor
