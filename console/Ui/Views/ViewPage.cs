using Microsoft.AspNetCore.Components;

namespace GitOpsKafka.Ui.Views;

/// <summary>The base class of a page. A page displays its model inside an <c>AppLayout</c>.</summary>
public abstract class ViewPage<TModel> : UiComponent
    where TModel : class
{
    [Parameter]
    public TModel Model { get; set; } = null!;
}
