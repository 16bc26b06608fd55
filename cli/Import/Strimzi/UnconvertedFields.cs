using GitOpsKafka.Cli.Import.Strimzi.Input;

namespace GitOpsKafka.Cli.Import.Strimzi;

/// <summary>
/// Finds the input fields that no written manifest represents. It walks the input instead of a list of known fields,
/// so it also reports misspelled fields, fields of future Strimzi releases, and values that a converter read but did
/// not use.
/// </summary>
/// <param name="specs">The specs of the written manifests.</param>
internal sealed class UnconvertedFields(IEnumerable<JsonNode> specs)
{
    private const string DefaultReason = "GitOpsKafka has no equivalent field";

    private readonly HashSet<JsonNode> _specs = new(specs, ReferenceEqualityComparer.Instance);

    /// <summary>
    /// Returns the fields in file order. A field that is unsupported as a whole is returned without its children.
    /// </summary>
    public IEnumerable<(InputField Field, string Reason)> Of(StrimziResource resource) =>
        resource.Root.Children.SelectMany(field => Find(field, null));

    private IEnumerable<(InputField Field, string Reason)> Find(InputField field, string? parentReason)
    {
        if (IsCarried(field) || (field.IsIgnored && field.DropReason is null))
            return [];
        var reason = field.DropReason ?? parentReason ?? UnsupportedFields.ReasonFor(field.Name);
        var isPartial =
            (reason is null && field.IsOpened)
            || Descendants(field).Any(part => IsCarried(part) || part.DropReason is not null);
        return isPartial ? field.Children.SelectMany(child => Find(child, reason)) : [(field, reason ?? DefaultReason)];
    }

    private bool IsCarried(InputField field) => field.Outputs.Any(output => _specs.Contains(output.Root));

    private static IEnumerable<InputField> Descendants(InputField field) =>
        field.Children.SelectMany(child => Descendants(child).Prepend(child));
}
