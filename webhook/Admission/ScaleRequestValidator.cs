using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// Implements GEN-12: <c>kubectl scale</c> and autoscalers follow the same rules as an edit of the replica count in the
/// spec. The request contains only an <c>autoscaling/v1 Scale</c>, so the resource comes from the cache.
/// </summary>
internal sealed class ScaleRequestValidator(IRelatedResources related, UpdatePreview preview, TimeProvider time)
{
    public const string RuleId = "GEN-12";

    private static readonly FieldPath ScaleReplicasPath = FieldPath.Spec.Field("replicas");

    public AdmissionDecision Decide(ReviewRequest request)
    {
        if (ReadReplicas(request.Object) is not { } replicas)
            return AdmissionDecision.Deny(
                RuleId,
                ScaleReplicasPath,
                FieldErrorType.Required,
                "the Scale object must have a replica count"
            );
        if (FindLive(request) is not { } live)
            return AdmissionDecision.AllowWithWarning(
                $"{request.ScaledKind?.Type.Kind ?? request.Resource} {request.Namespace}/{request.Name} is "
                    + $"not in the webhook's cache yet, so the replica count was not validated [{RuleId}]"
            );
        var kind = ResourceKinds.Of(live);
        var scaled = ((IWorkloadKind)kind).WithReplicas(live, replicas);
        var result = RuleSet.Validate(new RuleInput(live, scaled, related) { Time = time.GetUtcNow() });
        return new AdmissionDecision(
            [
                .. result
                    .Violations.Select(violation => ToScaleViolation(violation, kind.Scale!))
                    .OrderBy(violation => violation.Path.ToString(), StringComparer.Ordinal),
            ],
            result.IsAllowed ? preview.ForScale(kind, request, replicas) : []
        );
    }

    /// <summary>Returns the live resource, or null if it is not cached.</summary>
    private Resource? FindLive(ReviewRequest request)
    {
        if (request.ScaledKind is not { Scale: not null } kind || kind is not IWorkloadKind)
            return null;
        return related.OfKind(kind.Name, request.Namespace).FirstOrDefault(live => live.Metadata.Name == request.Name);
    }

    private static int? ReadReplicas(JsonElement scale)
    {
        if (scale.At("spec") is not { ValueKind: JsonValueKind.Object } spec)
            return null;
        if (spec.At("replicas") is not { } replicas)
            return 0;
        return replicas.ValueKind == JsonValueKind.Number && replicas.TryGetInt32(out var number) ? number : null;
    }

    private static Violation ToScaleViolation(Violation violation, ScalePaths scale) =>
        violation with
        {
            RuleId = $"{RuleId}/{violation.RuleId}",
            Path = $".{violation.Path}" == scale.SpecReplicas ? ScaleReplicasPath : violation.Path,
        };
}
