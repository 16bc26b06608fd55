namespace GitOpsKafka.Ui.Components;

/// <summary>One step of the breadcrumb trail above a page title.</summary>
/// <param name="Url">Null for plain text.</param>
public sealed record Crumb(string Text, string? Url = null);
