using System.Diagnostics;
using System.Text.Json;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Connect;
using GitOpsKafka.Platform.Kinds.Registries;
using GitOpsKafka.Platform.Kinds.RestProxies;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// Implements GEN-12: <c>kubectl scale</c> and autoscalers follow the same rules as an edit of <c>spec.replicas</c>, or
/// of <c>spec.brokers.replicas</c> for a cluster. The request contains only an <c>autoscaling/v1 Scale</c>, so the
/// resource comes from the cache.
/// </summary>
internal sealed class ScaleRequestValidator(IRelatedResources related, UpdatePreview preview, TimeProvider time)
{
    public const string RuleId = "GEN-12";

    private static readonly FieldPath ClusterReplicasPath = FieldPath.Spec.Field("brokers").Field("replicas");

    private static readonly FieldPath ScaleReplicasPath = FieldPath.Spec.Field("replicas");

    public AdmissionDecision Decide(ReviewRequest request)
    {
        if (ReadReplicas(request.Object) is not { } replicas)
            return new AdmissionDecision(
                [
                    new Violation(
                        RuleId,
                        Severity.Deny,
                        ScaleReplicasPath,
                        FieldErrorType.Required,
                        null,
                        "the Scale object must have a replica count"
                    ),
                ],
                []
            );
        if (FindLive(request) is not { } live)
            return AdmissionDecision.AllowWithWarning(
                $"{request.ScaledKind?.Type.Kind ?? request.Resource} {request.Namespace}/{request.Name} is "
                    + $"not in the webhook's cache yet, so the replica count was not validated [{RuleId}]"
            );
        var result = RuleSet.Validate(
            new RuleInput(live, WithReplicas(live, replicas), related) { Time = time.GetUtcNow() }
        );
        return new AdmissionDecision(
            [
                .. result
                    .Violations.Select(ToScaleViolation)
                    .OrderBy(violation => violation.Path.ToString(), StringComparer.Ordinal),
            ],
            result.IsAllowed && live is KafkaCluster
                ? preview.ForScale(ResourceKey.Of(KafkaCluster.KindName, request.Namespace, request.Name), replicas)
                : []
        );
    }

    /// <summary>Returns the live resource, or null if it is not cached.</summary>
    private Resource? FindLive(ReviewRequest request) =>
        request.ScaledKind?.Type.Kind switch
        {
            KafkaCluster.KindName => FindByName<KafkaCluster>(request),
            KafkaConnect.KindName => FindByName<KafkaConnect>(request),
            SchemaRegistry.KindName => FindByName<SchemaRegistry>(request),
            RestProxy.KindName => FindByName<RestProxy>(request),
            _ => null,
        };

    private T? FindByName<T>(ReviewRequest request)
        where T : Resource =>
        related.OfKind<T>(request.Namespace).FirstOrDefault(candidate => candidate.Metadata.Name == request.Name);

    private static Resource WithReplicas(Resource live, int replicas) =>
        live switch
        {
            KafkaCluster cluster => cluster with
            {
                Spec = cluster.Spec with { Brokers = cluster.Spec.Brokers with { Replicas = replicas } },
            },
            KafkaConnect connect => connect with { Spec = connect.Spec with { Replicas = replicas } },
            SchemaRegistry registry => registry with { Spec = registry.Spec with { Replicas = replicas } },
            RestProxy proxy => proxy with { Spec = proxy.Spec with { Replicas = replicas } },
            _ => throw new UnreachableException(),
        };

    private static int? ReadReplicas(JsonElement scale) =>
        scale.ValueKind == JsonValueKind.Object
        && scale.TryGetProperty("spec", out var spec)
        && spec.ValueKind == JsonValueKind.Object
            ? spec.TryGetProperty("replicas", out var replicas)
                ? ReadInt32(replicas)
                : 0
            : null;

    private static int? ReadInt32(JsonElement replicas) =>
        replicas.ValueKind == JsonValueKind.Number && replicas.TryGetInt32(out var number) ? number : null;

    private static Violation ToScaleViolation(Violation violation) =>
        violation with
        {
            RuleId = $"{RuleId}/{violation.RuleId}",
            Path = violation.Path.Equals(ClusterReplicasPath) ? ScaleReplicasPath : violation.Path,
        };
}
