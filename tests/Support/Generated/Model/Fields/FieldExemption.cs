namespace GitOpsKafka.Tests.Support.Generated.Model.Fields;

/// <summary>An entry of Data/exemptions.yaml: fields for which the product accepts no edit. Immutable.</summary>
/// <param name="Rule">The id of the rule that rejects the fields, or null if the schema has no value to reject.</param>
internal sealed record FieldExemption(FieldPattern Fields, string? Rule, string Reason)
{
    public static ImmutableArray<FieldExemption> All { get; } =
    [
        .. YamlFiles
            .ReadData("exemptions.yaml")
            .AsArray()
            .Select(entry => new FieldExemption(
                new FieldPattern((string)entry!["fields"]!),
                (string?)entry["rule"],
                (string)entry["reason"]!
            )),
    ];

    public static FieldExemption? Of(SpecField field) =>
        All.FirstOrDefault(exemption => exemption.Fields.Matches(field));
}
