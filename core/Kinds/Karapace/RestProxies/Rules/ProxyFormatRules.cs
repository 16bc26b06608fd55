namespace GitOpsKafka.Core.Kinds.Karapace.RestProxies.Rules;

/// <summary>RP-07 and RP-130: validates the record formats of a RestProxy.</summary>
internal static class ProxyFormatRules
{
    private static readonly RecordFormat[] FormatsWithSchema =
    [
        RecordFormat.Avro,
        RecordFormat.JsonSchema,
        RecordFormat.Protobuf,
    ];

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<RestProxy>(
            "RP-07",
            Severity.Deny,
            "Formats that use a schema require schemaRegistryRef",
            "Without a registry, the proxy cannot write or read Avro, JSON Schema or Protobuf records.",
            CheckRegistryIsSet
        ),
        Rule.State<RestProxy>(
            "RP-130",
            Severity.Warn,
            "The list of formats is not used as a restriction",
            "Karapace cannot disable a format, so clients can also use the formats that are not listed.",
            CheckUnlistedFormats
        ),
    ];

    private static IEnumerable<Finding> CheckUnlistedFormats(RestProxy proxy, RuleInput input)
    {
        if (proxy.Spec.Formats.Count == 0)
            yield break;
        var unlisted = Enum.GetValues<RecordFormat>()
            .Where(format => proxy.Spec.SchemaRegistryRef is not null || !FormatsWithSchema.Contains(format))
            .Except(proxy.Spec.Formats)
            .Select(Print.EnumValue)
            .ToList();
        if (unlisted.Count > 0)
        {
            yield return Finding.FieldRemark(
                FieldPath.Spec.Field("formats"),
                $"does not restrict clients, who can also use {string.Join(", ", unlisted)}; "
                    + "list them or remove the field"
            );
        }
    }

    /// <summary>Checks only that the reference is set. GEN-03 checks that the registry exists.</summary>
    private static IEnumerable<Finding> CheckRegistryIsSet(RestProxy proxy, RuleInput input) =>
        proxy.Spec.SchemaRegistryRef is not null
            ? []
            : proxy
                .Spec.Formats.Where(format => FormatsWithSchema.Contains(format))
                .Take(1)
                .Select(format =>
                    Finding.Required(
                        FieldPath.Spec.Field("schemaRegistryRef"),
                        $"must be set for format {Print.Value(Print.EnumValue(format))}"
                    )
                );
}
