using CsCheck;
using GitOpsKafka.Cli.Desired;
using GitOpsKafka.Core.CrdSchemas;
using GitOpsKafka.Tests.Support.Admission;
using GitOpsKafka.Tests.Support.Rules;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Core.Rules;
using GitOpsKafka.Webhook.Admission;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>
/// Tests that <c>validate</c> and the webhook report the same findings for a new resource, given the same related
/// resources.
/// </summary>
public sealed class WebhookParityTests
{
    private const string FileName = "new.yaml";

    private static readonly string[] Topics =
    [
        Reviews.Orders,
        """{"apiVersion":"gitopskafka.io/v1alpha1","kind":"KafkaTopic","metadata":{"name":"payments","namespace":"streaming"},"spec":{"clusterRef":{"name":"prod"},"topicName":"payments.v1","partitions":3,"replicationFactor":1,"config":{"cleanup.policy":"compact","min.insync.replicas":1,"max.message.bytes":1000}}}""",
    ];

    private static readonly string[] Clusters =
    [
        Reviews.Prod.Replace("\"name\":\"prod\"", "\"name\":\"test\"", StringComparison.Ordinal),
        """
            {"apiVersion":"gitopskafka.io/v1alpha1","kind":"KafkaCluster","metadata":{"name":"legacy","namespace":"streaming"},
             "spec":{"version":"4.2.1","brokers":{"replicas":3,"storage":{"volumes":[{"id":0,"size":"100Gi"},{"id":1,"size":"100Gi"}]},"jvm":{"heap":"2Gi"},"resources":{"limits":{"memory":"4Gi"}}},
                     "listeners":[{"name":"plain","port":9092,"type":"internal"},{"name":"tls","port":9093,"type":"internal","tls":true}],"upgrade":{"after":["prod"]},"config":{"log.retention.hours":24}}}
            """,
    ];

    private static readonly string[] Users =
    [
        """
            {"apiVersion":"gitopskafka.io/v1alpha1","kind":"KafkaUser","metadata":{"name":"checkout","namespace":"streaming"},
             "spec":{"clusterRef":{"name":"prod"},"userName":"checkout.v1","authentication":{"type":"mtls","validityDays":90,"renewalDays":30},"quotas":{"producerByteRate":"10Mi","requestPercentage":50},
                     "acls":[{"resource":{"type":"topic","name":"orders","patternType":"prefixed"},"operations":["Read","Describe"]},{"resource":{"type":"cluster"},"operations":["Describe"],"host":"10.0.0.1"}]}}
            """,
    ];

    private static readonly string[] Registries =
    [
        """
            {"apiVersion":"gitopskafka.io/v1alpha1","kind":"SchemaRegistry","metadata":{"name":"shop","namespace":"streaming"},
             "spec":{"clusterRef":{"name":"prod"},"replicas":2,"topic":"_schemas","compatibility":"FULL","tls":{"secretName":"shop-tls"},"authentication":{"users":{"secretKeyRef":{"name":"users","key":"users"}}},"expose":{"type":"loadbalancer"}}}
            """,
        """
            {"apiVersion":"gitopskafka.io/v1alpha1","kind":"Schema","metadata":{"name":"orders-value","namespace":"streaming"},
             "spec":{"schemaRegistryRef":{"name":"shop"},"naming":"TopicNameStrategy","references":[{"name":"com.example.Address","subject":"address-value","version":3}],"schema":"{\"type\":\"string\"}"}}
            """,
        """
            {"apiVersion":"gitopskafka.io/v1alpha1","kind":"RestProxy","metadata":{"name":"partners","namespace":"streaming"},
             "spec":{"clusterRef":{"name":"prod"},"replicas":2,"sessionAffinity":true,"authentication":{"type":"kafka","allowCleartext":true},"maxRequestBytes":"1Mi","producer":{"config":{"acks":"all"}},"consumer":{"idleTimeout":"5m"}}}
            """,
    ];

    private static readonly string[] Samples = [.. Topics, .. Clusters, .. Users, .. Registries];

    /// <summary>The values that mutations substitute for a field. Some of them are valid for some fields.</summary>
    private static readonly string[] ReplacementValues =
    [
        "null",
        "true",
        "-1",
        "0",
        "1",
        "2",
        "5",
        "1.5",
        "20000",
        "\"\"",
        "\"3\"",
        "\"prod\"",
        "\"gone\"",
        "\"legacy\"",
        "\"A b\"",
        "\"orders_v1\"",
        "\"4.0.0\"",
        "\"10Gi\"",
        "\"delete\"",
        "[]",
        "{}",
        "[1]",
        "{\"name\":\"prod\"}",
    ];

    private static readonly Gen<string> Manifests = Gen.Select(
        Gen.Int[0, Samples.Length - 1],
        Gen.Select(Gen.Int[0, 999], Gen.Int[0, ReplacementValues.Length + 1]).Array[0, 4],
        (sample, edits) =>
            edits
                .Aggregate(JsonNode.Parse(Samples[sample])!.AsObject(), (manifest, edit) =>
                    Mutate(manifest, edit.Item1, edit.Item2)
                )
                .ToJsonString()
    );

    private static readonly ImmutableArray<ManifestFile> RelatedFiles =
    [
        Read("prod.yaml", Reviews.Prod),
        Read(
            "returns.yaml",
            Reviews.Orders.Replace("\"name\":\"orders\"", "\"name\":\"orders.v1\"", StringComparison.Ordinal)
        ),
    ];

    private static readonly AdmissionValidator Webhook = new(
        new RelatedResourceSet(
            RelatedFiles.SelectMany(file => file.Resources).Select(resource => resource.Value),
            isComplete: true
        ),
        UpdatePreview.None,
        new FakeTimeProvider(),
        Requester.User
    );

    [Fact]
    public void Validate_and_the_webhook_agree_on_every_new_resource() =>
        Manifests.Sample(manifest => Assert.Equal(WebhookFindings(manifest), CliFindings(manifest)), iter: 3_000);

    [Fact]
    public void Related_resources_are_valid_and_not_every_sample_is_rejected()
    {
        Assert.Equal(2, RelatedFiles.Sum(file => file.Resources.Length));
        Assert.DoesNotContain(CliFindings(Topics[0]), finding => finding.StartsWith("error", StringComparison.Ordinal));
        Assert.Contains(CliFindings(Topics[0].Replace(":12", ":0", StringComparison.Ordinal)), finding =>
            finding.StartsWith("error KT-07", StringComparison.Ordinal)
        );
    }

    private static string[] CliFindings(string manifest)
    {
        var input = new ManifestInput([Read(FileName, manifest), .. RelatedFiles], [], [], [], IsWhole: true);
        var result = ManifestReport.Of(input, DesiredRevision.Of(input, World.Commit), isStrict: false);
        return Sorted(
            result
                .Problems.Where(problem => problem.Error.File == FileName)
                .Select(problem => $"{problem.Severity} {problem.Error.RuleId} {problem.Text}")
        );
    }

    private static string[] WebhookFindings(string manifest)
    {
        // The API server removes the null fields that its schema knows before it calls the webhook.
        var sent = JsonNode.Parse(manifest)!;
        var unknownPaths = JsonManifest
            .Check(ResourceKinds.Get(sent["kind"]!.GetValue<string>()), JsonElement.Parse(manifest))
            .Where(problem => problem.RuleId == SchemaRules.UnknownField)
            .Select(problem => $"$.{problem.Path}")
            .ToHashSet();
        foreach (var (parent, name) in PartialInputTests.Fields(sent).ToList())
        {
            if (parent[name] is null && !unknownPaths.Contains($"{parent.GetPath()}.{name}"))
                parent.Remove(name);
        }

        using var review = JsonDocument.Parse(Reviews.Create(sent.ToJsonString(), sent["kind"]!.GetValue<string>()));
        var request = ReviewParser.Read(review.RootElement).Request!;
        return Sorted(
            Webhook
                .Decide(request)
                .Violations.Select(violation =>
                    $"{(violation.Severity == Severity.Deny ? "error" : "warning")} {violation.RuleId} "
                    + $"{violation.Path}: {violation.Body}"
                )
        );
    }

    private static string[] Sorted(IEnumerable<string> findings) =>
        [.. findings.Distinct().Order(StringComparer.Ordinal)];

    private static ManifestFile Read(string file, string json) =>
        ManifestParser.Parse(
            file,
            Encoding.UTF8.GetBytes(YamlText.Write(JsonElement.Parse(json))),
            ManifestLimits.Default
        );

    /// <summary>Replaces the value of one field in the spec, removes the field, or misspells its name.</summary>
    private static JsonObject Mutate(JsonObject manifest, int fieldIndex, int valueIndex)
    {
        var fields = PartialInputTests.Fields(manifest["spec"]).ToList();
        if (fields.Count == 0)
            return manifest;
        var (parent, name) = fields[fieldIndex % fields.Count];
        if (valueIndex < ReplacementValues.Length)
        {
            parent[name] = JsonNode.Parse(ReplacementValues[valueIndex]);
            return manifest;
        }

        var removed = parent[name]?.DeepClone();
        parent.Remove(name);
        if (valueIndex > ReplacementValues.Length)
            parent[name + "s"] = removed;
        return manifest;
    }
}
