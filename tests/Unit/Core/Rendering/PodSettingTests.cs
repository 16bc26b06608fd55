using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connect.Rendering;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Karapace.Rendering;
using GitOpsKafka.Core.Kinds.Karapace.RestProxies;
using GitOpsKafka.Tests.Support.Rendering;
using GitOpsKafka.Tests.Support.Rules;

namespace GitOpsKafka.Tests.Unit.Core.Rendering;

/// <summary>Checks that the pod settings of a template reach the pods of every kind.</summary>
public sealed class PodSettingTests
{
    public static TheoryData<string> Kinds =>
        [KafkaCluster.KindName, KafkaConnect.KindName, SchemaRegistry.KindName, RestProxy.KindName];

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Pull_secrets_service_account_and_grace_period_are_set(string kind)
    {
        var pod = Pod(
            kind,
            """
            {"imagePullSecrets":[{"name":"registry"}],"serviceAccountName":"storage","terminationGracePeriodSeconds":90}
            """
        );

        AssertJson("""[{"name":"registry"}]""", pod["imagePullSecrets"]);
        AssertJson("\"storage\"", pod["serviceAccountName"]);
        AssertJson("90", pod["terminationGracePeriodSeconds"]);
        AssertJson("false", pod["automountServiceAccountToken"]);
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Arbitrary_user_ID_leaves_no_fixed_ID_and_keeps_the_restrictions(string kind)
    {
        var pod = Pod(kind, """{"arbitraryUserId":true}""");

        AssertJson(
            """
            {"runAsNonRoot":true,"fsGroupChangePolicy":"OnRootMismatch","seccompProfile":{"type":"RuntimeDefault"}}
            """,
            pod["securityContext"]
        );
        Assert.DoesNotContain("runAsUser", pod.ToJsonString(), StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Security_contexts_are_merged_into_the_defaults(string kind)
    {
        var pod = Pod(
            kind,
            """
            {"securityContext":{"fsGroup":2000,"runAsUser":null},
             "containerSecurityContext":{"readOnlyRootFilesystem":false,"capabilities":{"add":["CHOWN"]}},
             "sidecars":[{"name":"exporter","image":"example.com/exporter:1.0"}]}
            """
        );

        AssertJson("2000", pod["securityContext"]!["fsGroup"]);
        AssertJson("1000", pod["securityContext"]!["runAsUser"]);
        JsonNode?[] generatedContainers = [pod["containers"]![0], .. pod["initContainers"]?.AsArray() ?? []];
        Assert.All(generatedContainers, container => AssertJson(
                """
                {"allowPrivilegeEscalation":false,"readOnlyRootFilesystem":false,
                 "capabilities":{"drop":["ALL"],"add":["CHOWN"]}}
                """,
                container!["securityContext"]
            ));
        Assert.Null(pod["containers"]![1]!["securityContext"]);
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Spread_constraint_selects_the_pods_and_replaces_the_default_for_its_key(string kind)
    {
        var statefulSet = StatefulSet(
            kind,
            """
            {"topologySpreadConstraints":
              [{"maxSkew":2,"topologyKey":"topology.kubernetes.io/zone","whenUnsatisfiable":"DoNotSchedule"}]}
            """
        );

        var constraint = Assert.Single(statefulSet["template"]!["spec"]!["topologySpreadConstraints"]!.AsArray())!;
        AssertJson("2", constraint["maxSkew"]);
        AssertJson(statefulSet["selector"]!.ToJsonString(), constraint["labelSelector"]);
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Empty_template_changes_nothing(string kind) =>
        Assert.Equal(StatefulSet(kind, "null").ToJsonString(), StatefulSet(kind, "{}").ToJsonString());

    private static void AssertJson(string expected, JsonNode? actual) =>
        Assert.True(JsonNode.DeepEquals(JsonNode.Parse(expected), actual), actual?.ToJsonString());

    private static JsonNode Pod(string kind, string template) => StatefulSet(kind, template)["template"]!["spec"]!;

    private static JsonNode StatefulSet(string kind, string json)
    {
        var template = JsonSerializer.Deserialize<PodTemplate>(json, ResourceJson.Options);
        var cluster = Clusters.External();
        var brokers = cluster.Spec.Brokers with { Template = template };
        var connect = Connects.Full with { Spec = Connects.Full.Spec with { Template = template } };
        var objects = kind switch
        {
            KafkaCluster.KindName => Clusters.Render(cluster with { Spec = cluster.Spec with { Brokers = brokers } }),
            KafkaConnect.KindName => ConnectRenderer.Render(connect, Connects.Uid, Connects.WithUser),
            SchemaRegistry.KindName => RenderKarapace(
                RegistrySamples.Shop.With(spec => spec with { Template = template })
            ),
            _ => RenderKarapace(RegistrySamples.Partners.With(spec => spec with { Template = template })),
        };
        return objects.Last(rendered => rendered.Key.Type == ResourceType.StatefulSets).ToNode()["spec"]!;
    }

    private static ImmutableArray<KubeObject> RenderKarapace(Resource resource)
    {
        var identity = KarapaceIdentity.Of(resource)!;
        var related = new KarapaceRelatedResources(Clusters.Orders());
        return KarapaceRenderer.Render(identity, related, related.ListenerFor(identity)!);
    }
}
