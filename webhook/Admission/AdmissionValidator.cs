using GitOpsKafka.Core.Rules.General;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>Validates one admission request without I/O. Related resources come from the caches.</summary>
internal sealed class AdmissionValidator(
    IRelatedResources related,
    UpdatePreview preview,
    TimeProvider time,
    Requester requester
)
{
    private const string GarbageCollector = "system:serviceaccount:kube-system:generic-garbage-collector";

    public AdmissionDecision Decide(ReviewRequest request)
    {
        if (request.Operation == Operation.Connect)
            return AdmissionDecision.Allow;
        if (request.SubResource == "scale")
            return new ScaleRequestValidator(related, preview, time).Decide(request);
        if (request.SubResource.Length > 0)
            return AdmissionDecision.Allow;
        if (OperationRecords.IsWrittenBy(request))
            return new AdmissionDecision(requester == Requester.User ? OperationRecords.FindWrites(request) : [], []);
        return request.KnownKind is { } kind
            ? Decide(request, kind)
            : AdmissionDecision.AllowWithWarning(
                $"the webhook has no rules for {request.Kind} in group \"{request.Group}\"; "
                    + "check the webhook configuration"
            );
    }

    private AdmissionDecision Decide(ReviewRequest request, ResourceKind kind)
    {
        if (requester == Requester.User && WorkerMetadata.FindWrites(request, kind) is { IsEmpty: false } reserved)
            return new AdmissionDecision(reserved, []);
        if (request.IsTerminating && !MayChangeTarget(request, kind))
            return AdmissionDecision.Allow;
        var old = request.Operation == Operation.Create ? null : ResourceReader.ReadOld(kind, request);
        if (request.Operation == Operation.Delete)
            return old is null
                ? AdmissionDecision.AllowWithWarning(
                    $"{request.Kind} {request.Namespace}/{request.Name} could not be read, so the deletion "
                        + "rules were not checked"
                )
                : DecideDeletion(request, old);
        var (resource, problems) = ResourceReader.Read(kind, request, request.Object);
        // Violations that the old object already had do not deny the request. Most writes have no violations, so the
        // old object rarely needs this check.
        var schemaViolations = problems.IsEmpty ? [] : ExceptPreexisting(problems, request, kind);
        if (resource is null)
            return new AdmissionDecision(schemaViolations, []);
        var isRevert = IsRevert(request, old, resource);
        var result = CombinedValidationResult.Combine(
            RuleSet.Validate(
                new RuleInput(isRevert && requester == Requester.Worker ? resource : old, resource, related)
                {
                    Time = time.GetUtcNow(),
                    IsPlanned = requester == Requester.Worker,
                    IsRevert = isRevert,
                }
            ),
            schemaViolations
        );
        var decision = new AdmissionDecision([.. result.RuleViolations, .. result.SchemaViolations], []);
        if (decision.IsAllowed && ManualAdditions.Check(request, kind) is { } denial)
            return denial;
        return decision.IsAllowed && old is not null
            ? decision with
            {
                Warnings = preview.ForUpdate(request, old, resource),
            }
            : decision;
    }

    private static bool MayChangeTarget(ReviewRequest request, ResourceKind kind) =>
        request.Operation == Operation.Update
        && ResourceReader.ReadOld(kind, request) is { } old
        && (
            ResourceReader.Read(kind, request, request.Object).Resource is not { } updated
            || !RuleSet.HaveSameTarget(old, updated)
        );

    private static ImmutableArray<Violation> ExceptPreexisting(
        ImmutableArray<Violation> problems,
        ReviewRequest request,
        ResourceKind kind
    ) =>
        [
            .. problems.Except(
                request.Operation == Operation.Create
                    ? []
                    : ResourceReader.Read(kind, request, request.OldObject).Violations
            ),
        ];

    /// <summary>
    /// Returns whether a worker is reverting a manual change to the state in Git. That state is already active, so no
    /// transition rule applies: for example, a volume whose expansion was only requested does not shrink. An
    /// administrator gets this only for a resource from Git, whose edits are drift and are never applied.
    /// </summary>
    private bool IsRevert(ReviewRequest request, Resource? old, Resource resource) =>
        requester != Requester.User
        && request.FieldManager == MetadataKeys.FieldManager
        && old is not null
        && (requester == Requester.Worker || (IsFromGit(old) && IsFromGit(resource)))
        && old.Metadata.Annotations.GetValueOrDefault(MetadataKeys.DesiredHash) is { } appliedHash
        && resource.Metadata.Annotations.GetValueOrDefault(MetadataKeys.DesiredHash) == appliedHash
        && PodSecurityRules.HasNoNewViolations(resource, old);

    private static bool IsFromGit(Resource resource) => resource.Metadata.Labels.ContainsKey(MetadataKeys.Source);

    private AdmissionDecision DecideDeletion(ReviewRequest request, Resource old)
    {
        if (NamespaceController.Users.Contains(request.User))
            return AdmissionDecision.Allow;
        // The garbage collector deletes the dependents of a deleted owner. No user would see a denial about references,
        // and the referring resources are often deleted next.
        var consideredResources = request.User == GarbageCollector ? NoRelatedResources.Instance : related;
        var decision = AdmissionDecision.Of(
            RuleSet.Validate(
                new RuleInput(old, null, consideredResources)
                {
                    Time = time.GetUtcNow(),
                    OrphansDependents = request.IsOrphanDeletion,
                    IsPlanned = requester == Requester.Worker || request.User == GarbageCollector,
                }
            )
        );
        var warning = request.IsForegroundDeletion ? ResourceKinds.Of(old).Deletion.ForegroundWarning : null;
        return decision.IsAllowed && warning is not null ? decision with { Warnings = [warning] } : decision;
    }
}
