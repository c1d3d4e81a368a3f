@import org.etcdbench.report.doc.Block
@param Block.Answer answer
<p class="badge ${answer.tone().cssClass()}"><strong>${answer.word()}</strong> ${answer.reason()}@if(!answer.command().isEmpty()) <code>${answer.command()}</code>@endif</p>
@if(!answer.text().isEmpty())
<p class="answer">${answer.text()}</p>
@endif
@for(String condition : answer.conditions())
<p>${condition}</p>
@endfor
@if(!answer.figures().isEmpty())
<div class="headline">
@for(Block.KeyLine line : answer.figures())
<span>${line.label()}</span> <b class="${line.tone().cssClass()}">${line.text()}</b>
@endfor
</div>
@endif
@template.blocks(blocks = answer.evidence())
@for(String remark : answer.remarks())
<p>${remark}</p>
@endfor
