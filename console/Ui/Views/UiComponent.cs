using Microsoft.AspNetCore.Components;

namespace GitOpsKafka.Ui.Views;

/// <summary>The base class of the components that need the URL, the viewer or the current time.</summary>
public abstract class UiComponent : ComponentBase
{
    [CascadingParameter]
    public PageContext PageContext { get; set; } = null!;
}
