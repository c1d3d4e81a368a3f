@import org.etcdbench.report.doc.BarTable
@param BarTable picture
<table class="bars${picture.key().isEmpty() ? "" : " keyed"}${picture.compares() ? " compared" : ""}" width="100%" cellpadding="3" cellspacing="0">
<caption>${picture.figure()}@if(!picture.title().isEmpty()), ${picture.title()}@endif</caption>
<thead>
<tr><th scope="col" width="28%">${picture.title().isEmpty() ? "test" : picture.title()}</th> @if(!picture.key().isEmpty())<th scope="col" class="n" width="12%">${picture.key()}</th>@endif <th scope="col">${picture.figure()}</th> @if(picture.compares())<th scope="col" class="n" width="10%">change</th>@endif <th scope="col" class="n" width="13%">${picture.besides()}</th></tr>
</thead>
@for(BarTable.Entry test : picture.tests())
<tbody>
@for(var each : gg.jte.support.ForSupport.of(test.lines()))
<tr>@if(each.isFirst())<th scope="rowgroup" rowspan="${test.lines().size()}">${test.name()}</th>@endif @if(!picture.key().isEmpty())<th scope="row">${each.get().value()}</th>@endif @if(each.get().bar().isEmpty())<td class="dim">@if(!each.get().figure().isEmpty())<s>${each.get().figure()}</s> @endif${each.get().missing()}</td>@else<td class="value">$unsafe{each.get().bar()} ${each.get().figure()}</td>@endif @if(picture.compares())@template.cell(cell = each.get().change(), numeric = true)@endif <td class="n" align="right">${each.get().besides()}</td></tr>
@endfor
</tbody>
@endfor
</table>
