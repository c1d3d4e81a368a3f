@import org.etcdbench.report.html.Sheet
@param Sheet sheet
<article id="sheet">
<h1>${sheet.title()}</h1>
<p class="dim">${String.join(" \u00b7 ", sheet.circumstances())}</p>
<p class="badge ${sheet.badge().tone().cssClass()}"><strong>${sheet.badge().word()}</strong> ${sheet.badge().reason()}@if(!sheet.badge().command().isEmpty()) <code>${sheet.badge().command()}</code>@endif</p>
@if(!sheet.answer().isEmpty())
<p class="answer${sheet.headline().isEmpty() ? "" : " heading"}">${sheet.answer()}</p>
@endif
@if(!sheet.headline().isEmpty())
<div class="headline">
@for(Sheet.KeyLine line : sheet.headline())
@if(line.label().isEmpty())
<p>${line.text()}</p>
@else
<span>${line.label()}</span> <b class="${line.tone().cssClass()}">${line.text()}</b>
@endif
@endfor
</div>
@endif
@if(!sheet.goals().isEmpty())
<ul class="notes">
@for(Sheet.Goal goal : sheet.goals())
<li class="${goal.tone().cssClass()}"><b class="word"><span aria-hidden="true">${goal.tone().sign()}</span> ${goal.word()}</b> ${goal.text()}</li>
@endfor
</ul>
@endif
@if(!sheet.pictures().isEmpty())
<div id="figures">
@for(Sheet.Picture picture : sheet.pictures())
@template.picture(picture = picture)
@endfor
</div>
@endif
@if(!sheet.further().isEmpty())
<p class="dim">${sheet.further()}</p>
@endif
@if(!sheet.facts().isEmpty())
<dl>
@for(var fact : sheet.facts())
<dt>${fact.name()}</dt>
<dd>${fact.text()}@if(!fact.command().isEmpty()) <code>${fact.command()}</code>@endif</dd>
@endfor
</dl>
@endif
<p class="tools"><button id="copy-figures" type="button" hidden="hidden">Copy table</button> <button id="copy-picture" type="button" hidden="hidden">Copy as image</button></p>
</article>
