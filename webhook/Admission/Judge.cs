using System.Collections.Immutable;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;
using GitOpsKafka.Platform.Rules.General;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>Decides one request without I/O: of other objects counts what is known.</summary>
internal sealed class Judge(INeighbours neighbours, UpdatePreview preview, TimeProvider time)
{
    /// <summary>Nobody can hold the garbage collector back then: see decision 0008.</summary>
    private const string Unordered = "deleted in the foreground, a cluster loses brokers and controllers at once, before the worker can end them in order; use --cascade=background (Argo CD: PrunePropagationPolicy=background)";

    private const string GarbageCollector = "system:serviceaccount:kube-system:generic-garbage-collector";

    public Decision Decide(ReviewRequest request)
    {
        if (request.Operation == Operation.Connect)
            return Decision.Allow;
        if (request.SubResource == "scale")
            return new ScaleJudge(neighbours, preview, time).Decide(request);
        if (request.SubResource.Length > 0)
            return Decision.Allow;
        return request.KnownKind is { } kind
            ? Decide(request, kind)
            : Decision.AllowWith($"{request.Kind} of group \"{request.Group}\" has no rules here; check the webhook configuration");
    }

    private Decision Decide(ReviewRequest request, ResourceKind kind)
    {
        if (Terminating.Is(request.OldObject))
            return Decision.Allow;
        var old = request.Operation == Operation.Create ? null : ResourceReader.ReadOld(kind, request);
        if (request.Operation == Operation.Delete)
            return old is null ? Decision.AllowWith($"{request.Kind} {request.Namespace}/{request.Name} could not be read: the rules for deleting were not applied") : Delete(request, old);
        var (resource, problems) = ResourceReader.ReadNew(kind, request);
        // Nobody is refused for what was there before. Most writes have no fault, and then nobody needs to look.
        var structure = problems.IsEmpty ? [] : NewAmong(problems, request, kind);
        if (resource is null)
            return new Decision(structure, []);
        var verdict = JointVerdict.Of(RuleSet.Judge(new RuleInput(IsRestored(request, old, resource) ? resource : old, resource, neighbours) { Time = time.GetUtcNow() }), structure);
        var decision = new Decision([.. verdict.Rules, .. verdict.Structure], []);
        return decision.IsAllowed && old is KafkaCluster ? decision with { Notes = preview.Of(request) } : decision;
    }

    private static ImmutableArray<Violation> NewAmong(ImmutableArray<Violation> problems, ReviewRequest request, ResourceKind kind) =>
        [.. problems.Except(request.Operation == Operation.Create ? [] : ResourceReader.Read(kind, request, request.OldObject).Violations)];

    /// <summary>
    /// A worker takes back what a hand changed past Git. What it stores is in force already, so there is no step that a rule could forbid: a volume that was
    /// only wanted larger does not shrink. Anybody can write in its name and leave its mark alone, but nobody gets other pods by that.
    /// </summary>
    private static bool IsRestored(ReviewRequest request, Resource? old, Resource resource) =>
        request.FieldManager == Marks.FieldManager
        && old is not null && old.Metadata.Annotations.GetValueOrDefault(Marks.DesiredHash) is { } applied && resource.Metadata.Annotations.GetValueOrDefault(Marks.DesiredHash) == applied
        && PodSecurityRules.AreKeptBy(resource, old);

    private Decision Delete(ReviewRequest request, Resource old)
    {
        if (NamespaceController.Users.Contains(request.User))
            return Decision.Allow;
        // It deletes what belonged to something that is gone. That others refer to it would be said to nobody, and often they go next.
        var known = request.User == GarbageCollector ? NoNeighbours.Instance : neighbours;
        var decision = Decision.Of(RuleSet.Judge(new RuleInput(old, null, known) { Time = time.GetUtcNow() }));
        return decision.IsAllowed && request.IsForeground && old is KafkaCluster ? decision with { Notes = [Unordered] } : decision;
    }
}
