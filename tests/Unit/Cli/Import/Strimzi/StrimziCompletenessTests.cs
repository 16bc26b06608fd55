using GitOpsKafka.Cli.Import;
using GitOpsKafka.Clients.Hosting;

namespace GitOpsKafka.Tests.Unit.Cli.Import.Strimzi;

/// <summary>
/// Shows that no field is dropped silently, without relying on the converter's own tracking: a change of any field must
/// change the manifests or the notes, or put the field into the report.
/// </summary>
public sealed class StrimziCompletenessTests
{
    /// <summary>The fields that Kubernetes maintains, which are not desired state.</summary>
    private static readonly string[] ServerFields =
    [
        "status",
        "metadata.uid",
        "metadata.generation",
        "metadata.annotations[kubectl.kubernetes.io/last-applied-configuration]",
    ];

    /// <summary>The fields whose purpose the manifests fulfill for any value.</summary>
    private static readonly string[] ReplacedFields =
    [
        // GitOpsKafka always manages connectors, and a userRef selects the Secret and its keys.
        "metadata.annotations[strimzi.io/use-connector-resources]",
        "spec.authentication.certificateAndKey.certificate",
        "spec.authentication.certificateAndKey.key",
        // With spec.preservedConfig, a connector keeps the live value of a secret.
        "spec.config[connection.password]",
        // The nodes log to the console, whichever appender follows the level.
        "spec.kafka.logging.loggers[log4j.logger.kafka.authorizer.logger]",
        // Brokers with other IDs are matched by their order, which a higher last ID does not change.
        "spec.kafka.listeners[3].configuration.brokers[2].broker",
    ];

    public static TheoryData<string, string> Samples => StrimziSamples.WithTargets();

    [Theory]
    [MemberData(nameof(Samples))]
    public void Every_value_affects_the_manifests_or_is_reported(string sample, string target) =>
        AssertNoSilentChange(sample, target, (node, path) =>
        {
            if (node is not JsonValue value)
                return null;
            node.ReplaceWith(ChangedValueOf(value));
            return path;
        });

    [Theory]
    [MemberData(nameof(Samples))]
    public void Unknown_field_is_copied_or_reported_in_every_object(string sample, string target) =>
        AssertNoSilentChange(sample, target, (node, path) =>
        {
            if (node is not JsonObject json)
                return null;
            json["futureField"] = "value";
            return path.Field("futureField");
        });

    /// <param name="change">Modifies a node and returns the changed path, or returns null to skip the node.</param>
    private static void AssertNoSilentChange(string sample, string target, Func<JsonNode, FieldPath, FieldPath?> change)
    {
        var original = StrimziSamples.ReadObjects(sample);
        var baseline = ManifestsOf(StrimziSamples.Convert(original, target));
        var silent = new List<string>();
        var changes = 0;
        foreach (var (index, resource) in original.Index())
        {
            for (var position = 0; position < Walk(resource, FieldPath.Root).Count(); position++)
            {
                var objects = original.ToList();
                objects[index] = resource.DeepClone();
                var (node, path) = Walk(objects[index], FieldPath.Root).ElementAt(position);
                if (change(node, path)?.ToString() is not { } changed || IsExempt(resource, changed))
                    continue;
                changes++;
                if (!IsNoticed(objects, target, baseline, index, changed))
                    silent.Add($"{resource["kind"]} {resource["metadata"]!["name"]}: {changed}");
            }
        }

        Assert.InRange(changes, 20, int.MaxValue);
        Assert.True(silent.Count == 0, $"These fields are dropped silently:\n{string.Join('\n', silent)}");
    }

    private static bool IsExempt(JsonNode resource, string path) =>
        ServerFields.Concat(ReplacedFields).Any(field => IsWithin(path, field))
        // The report leaves out the documents that are not Strimzi's.
        || !((string)resource["apiVersion"]!).Contains(".strimzi.io/", StringComparison.Ordinal)
        // A rebalance is an operation, so its name and its labels reach no manifest.
        || (IsWithin(path, "metadata") && (string?)resource["kind"] == "KafkaRebalance")
        || (path == "metadata.name" && (string?)resource["kind"] == "KafkaNodePool");

    private static bool IsNoticed(List<JsonNode> objects, string target, string baseline, int index, string path)
    {
        try
        {
            var result = StrimziSamples.Convert(objects, target);
            return ManifestsOf(result) != baseline
                || result.Omissions.Exists(omission =>
                    omission.Subject.StartsWith($"{index}:", StringComparison.Ordinal)
                    && (omission.Field is null || IsWithin(path, omission.Field))
                );
        }
        catch (CommandException)
        {
            // The command fails with a message, which is not silent.
            return true;
        }
    }

    private static bool IsWithin(string path, string parent) =>
        path.StartsWith(parent, StringComparison.Ordinal)
        && (path.Length == parent.Length || path[parent.Length] is '.' or '[');

    private static string ManifestsOf(ImportResult result) =>
        JsonSerializer.Serialize(
            new
            {
                Manifests = result.Manifests.Select(manifest => new
                {
                    manifest.Kind,
                    manifest.Namespace,
                    manifest.Name,
                    manifest.Labels,
                    manifest.Annotations,
                    manifest.Comments,
                    manifest.Spec,
                }),
                result.Notes,
            }
        );

    private static JsonValue ChangedValueOf(JsonValue value) =>
        value.GetValueKind() switch
        {
            JsonValueKind.String => JsonValue.Create($"{value}x"),
            JsonValueKind.Number => JsonValue.Create(value.GetValue<decimal>() + 1),
            var kind => JsonValue.Create(kind == JsonValueKind.False),
        };

    private static IEnumerable<(JsonNode Node, FieldPath Path)> Walk(JsonNode node, FieldPath path)
    {
        var descendants = node switch
        {
            JsonObject json => json.SelectMany(entry =>
                Walk(
                    entry.Value!,
                    entry.Key.All(char.IsAsciiLetterOrDigit) ? path.Field(entry.Key) : path.Key(entry.Key)
                )
            ),
            JsonArray items => items.SelectMany((item, index) => Walk(item!, path.Index(index))),
            _ => [],
        };
        return descendants.Prepend((node, path));
    }
}
