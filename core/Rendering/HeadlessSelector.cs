namespace GitOpsKafka.Core.Rendering;

/// <summary>
/// Makes the selector of a headless Service differ from that of the other Services for the same pods. AKS Automatic
/// denies two Services that have the same selector and a common port.
/// </summary>
internal static class HeadlessSelector
{
    /// <summary>Every generated pod has this label, and a pod template cannot override it.</summary>
    public const string Label = "app.kubernetes.io/managed-by";

    public static Dictionary<string, string> Of(Dictionary<string, string> selector) =>
        new(selector, StringComparer.Ordinal) { [Label] = MetadataKeys.FieldManager };
}
