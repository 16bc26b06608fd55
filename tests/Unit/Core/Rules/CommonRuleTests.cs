using GitOpsKafka.Core.CrdSchemas;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Karapace.RestProxies;
using GitOpsKafka.Core.Kinds.Schemas;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Tests.Support.Rules;
using GitOpsKafka.Tests.Unit.Core.Schemas;

namespace GitOpsKafka.Tests.Unit.Core.Rules;

public sealed class CommonRuleTests
{
    public static TheoryData<string> Kinds => AllKinds.Names;

    /// <summary>Each example is validated together with all the others, because they form one platform.</summary>
    [Theory]
    [MemberData(nameof(Kinds))]
    public void Example_manifest_has_no_violations(string kind) =>
        Assert.Empty(
            RuleSet.Validate(new RuleInput(null, Examples.Of(kind), Examples.All(isComplete: false))).Violations
        );

    /// <summary>Covers rule GEN-07.</summary>
    [Theory]
    [InlineData(KafkaUser.KindName)]
    [InlineData(SchemaRegistry.KindName)]
    [InlineData(Schema.KindName)]
    [InlineData(KafkaConnect.KindName)]
    [InlineData(KafkaConnector.KindName)]
    [InlineData(RestProxy.KindName)]
    public void Protected_resource_cannot_be_deleted(string kind)
    {
        var manifest = JsonElement.Parse(
            $$$"""{"apiVersion":"gitopskafka.io/v1alpha1","kind":"{{{kind}}}","metadata":{"name":"shop","namespace":"streaming"},"spec":{"deletionProtection":true}}"""
        );

        Assert.Equal(
            ["GEN-07"],
            RuleSet
                .Validate(Samples.Delete(ResourceJson.Read(ResourceKinds.Get(kind), manifest)))
                .Denials.Select(violation => violation.RuleId)
        );
    }

    /// <summary>The OpenAPI schema enforces SR-01, so it needs no separate rule.</summary>
    [Fact]
    public void OpenAPI_schema_rejects_an_unknown_compatibility_level()
    {
        var manifest = JsonElement.Parse(
            """
            {"apiVersion":"gitopskafka.io/v1alpha1","kind":"SchemaRegistry","metadata":{"name":"shop","namespace":"streaming"},"spec":{"clusterRef":{"name":"prod"},"compatibility":"BACKWARDS"}}
            """
        );

        var violation = Assert.Single(
            SchemaCheck.Check(KindSchema.Of(ResourceKinds.Get(SchemaRegistry.KindName)).Manifest, manifest)
        );

        Assert.StartsWith(
            "spec.compatibility: Unsupported value: \"BACKWARDS\": must be one of NONE, BACKWARD",
            violation.ToString(),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("RestProxy")]
    [InlineData("SchemaRegistry")]
    public void OpenAPI_schema_accepts_a_disabled_exporter(string kind)
    {
        var manifest = JsonElement.Parse(
            $$"""
            {"apiVersion":"gitopskafka.io/v1alpha1","kind":"{{kind}}","metadata":{"name":"shop","namespace":"streaming"},"spec":{"clusterRef":{"name":"prod"},"metrics":{"jmxExporter":false} } }
            """
        );

        Assert.Empty(SchemaCheck.Check(KindSchema.Of(ResourceKinds.Get(kind)).Manifest, manifest));
    }

    [Theory]
    [InlineData(""" "cors":{"allowedOrigins":["*"]} """, "allows requests from all origins")]
    [InlineData(""" "consumer":{"maxInstances":10} """, "cannot limit the number of consumer instances")]
    [InlineData(""" "jvm":{"heap":"1Gi"} """, "unknown field \"jvm\"")]
    public void OpenAPI_schema_rejects_an_option_that_a_REST_proxy_does_not_have(string field, string message)
    {
        var manifest = JsonElement.Parse(
            $$"""
            {"apiVersion":"gitopskafka.io/v1alpha1","kind":"RestProxy","metadata":{"name":"partners","namespace":"streaming"},"spec":{"clusterRef":{"name":"prod"},{{field}} } }
            """
        );

        var violation = Assert.Single(
            SchemaCheck.Check(KindSchema.Of(ResourceKinds.Get("RestProxy")).Manifest, manifest)
        );

        Assert.Contains(message, violation.ToString(), StringComparison.Ordinal);
    }
}
