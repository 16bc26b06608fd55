using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>Denies the <see cref="ManualFields"/> of a resource from Git (GEN-191). Pure.</summary>
internal static class ManualAdditions
{
    public static AdmissionDecision? Check(ReviewRequest request, ResourceKind kind)
    {
        // A dry run can check a pull request, as kubectl diff does.
        if (
            request is not { Operation: Operation.Update, IsDryRun: false }
            || !ManualFields.IsKubectl(request.FieldManager)
            || !HasName(request.OldObject)
            || !HasName(request.Object)
        )
            return null;

        var (before, after) = (KubeObject.Of(kind.Type, request.OldObject), KubeObject.Of(kind.Type, request.Object));
        if (ManualFields.AddedBetween(before, after).ToList() is not { Count: > 0 } paths)
            return null;

        return AdmissionDecision.Deny(
            "GEN-191",
            FieldPath.Spec,
            FieldErrorType.Forbidden,
            $"Git manages this resource, so {string.Join(", ", paths)} would never be applied; commit it instead"
        );
    }

    /// <summary>Only a client other than the API server can omit the name.</summary>
    private static bool HasName(JsonElement resource) =>
        resource.At("metadata", "name")?.ValueKind == JsonValueKind.String;
}
