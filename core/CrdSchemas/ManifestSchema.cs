using GitOpsKafka.Core.Rules.General;

namespace GitOpsKafka.Core.CrdSchemas;

/// <summary>
/// The schema of the fields around <c>spec</c> (<c>apiVersion</c>, <c>kind</c> and <c>metadata</c>), for a manifest and
/// for a live object.
/// </summary>
internal static class ManifestSchema
{
    private static readonly SchemaNode AnyText = new SchemaNode.Text([], null, Bounds.None);

    private static readonly SchemaNode LabelValue = new SchemaNode.Text(
        [],
        new TextPattern(SelectorCheck.ValuePattern + "$", SelectorCheck.ValueHint),
        Bounds.None
    );

    private static readonly SchemaNode.Forbidden SetByServer = new("the API server sets this field; remove it");

    private static readonly SchemaNode Metadata = new SchemaNode.Object([
        Required("name", Name(NamePatterns.Subdomain, NamePatterns.SubdomainHint, NamePatterns.MaxSubdomainLength)),
        Required("namespace", Name(NamePatterns.Label, NamePatterns.LabelHint, NamePatterns.MaxLabelLength)),
        Optional(
            "labels",
            new SchemaNode.Map(
                LabelValue,
                Bounds.None,
                new TextPattern(SelectorCheck.KeyPattern + "$", SelectorCheck.KeyHint)
            )
        ),
        // Unlike label keys, annotation keys are case-insensitive here, because the API server validates them in
        // lowercase.
        Optional(
            "annotations",
            new SchemaNode.Map(
                AnyText,
                Bounds.None,
                new TextPattern($"(?i){SelectorCheck.KeyPattern}$", "must be a name such as owner or example.com/owner")
            )
        ),
        Optional("finalizers", new SchemaNode.List(AnyText, null, Bounds.None)),
        Optional("uid", SetByServer),
        Optional("resourceVersion", SetByServer),
        Optional("generation", SetByServer),
        Optional("creationTimestamp", SetByServer),
        Optional("deletionTimestamp", SetByServer),
        Optional("managedFields", SetByServer),
        Optional("selfLink", SetByServer),
    ]);

    public static SchemaNode Manifest(SchemaNode kind, SchemaProperty spec) =>
        new SchemaNode.Object([
            Required("apiVersion", OneOf([ResourceKinds.ApiVersion])),
            Required("kind", kind),
            Required("metadata", Metadata),
            spec,
            Optional(
                "status",
                new SchemaNode.Forbidden("status is written by the operator; remove it from the manifest")
            ),
        ]);

    public static SchemaNode Live(SchemaProperty spec) =>
        new SchemaNode.Object([
            Optional("apiVersion", new SchemaNode.Any()),
            Optional("kind", new SchemaNode.Any()),
            Optional("metadata", new SchemaNode.Any()),
            spec,
            Optional("status", new SchemaNode.Any()),
        ]);

    public static SchemaNode.Text OneOf(ImmutableArray<string> values) =>
        new SchemaNode.Text(values, null, Bounds.None);

    private static SchemaProperty Required(string name, SchemaNode node) => new(name, node, true, null, "");

    private static SchemaProperty Optional(string name, SchemaNode node) => new(name, node, false, null, "");

    private static SchemaNode.Text Name(string pattern, string hint, int maxLength) =>
        new SchemaNode.Text([], new TextPattern(pattern, hint), new Bounds(1, maxLength));
}
