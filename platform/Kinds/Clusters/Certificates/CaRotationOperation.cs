using GitOpsKafka.Platform.Certificates;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Clusters.Certificates;

/// <summary>
/// Replaces a CA of a cluster. The target is the kind and the generation of the new CA. The progress is in Secrets, so
/// nothing is known without a <see cref="CaRotationView"/>.
/// </summary>
public sealed class CaRotationOperation : OperationType
{
    private CaRotationOperation()
        : base("ca-rotation") { }

    public static CaRotationOperation Instance { get; } = new();

    public override string WayOut =>
        $"A rotation completes once it has started. Before that, remove the annotation {RotationRequests.Annotation}.";

    public override IEnumerable<DueOperation> FindDue(KubeObject live, ObservedState observed) =>
        ViewOf(live, observed) is { } view
            ? Enum.GetValues<CaKind>().SelectMany(kind => FindDue(kind, view, live, observed))
            : [];

    public override OperationResult? Conclude(KafkaOperation record, KubeObject live, ObservedState observed)
    {
        if (ClusterCertificates.TlsNodes(ReadableClusters.Read(live)).IsEmpty)
            return OperationResult.Withdrawn("the cluster no longer uses TLS");
        if (ViewOf(live, observed) is not { } view || record.Status.ReadState<Stage>() is not { } stage)
            return null;
        if (view.State.Of(stage.Kind).Generation >= stage.Generation)
            return OperationResult.Succeeded;
        return record.IsWaiting
            ? OperationResult.Withdrawn("its request was removed")
            : new(OperationPhase.Unconfirmed, "the Secret with the key of the new CA was deleted or replaced");
    }

    public override (string Reason, string Message)? ProgressOf(KafkaOperation record, KubeObject live) =>
        record.Status.ReadState<Stage>() is { } stage ? ("Progressing", $"waiting for {stage.WaitingFor}") : null;

    private static CaRotationView? ViewOf(KubeObject live, ObservedState observed) =>
        observed.ViewsOf<CaRotationView>().GetValueOrDefault(ResourceKinds.ResourceOf(live.Key));

    private static DueOperation Describe(CaKind kind, int generation, string waitingFor) =>
        new(
            $"{CertificateSecrets.KindName(kind)}-ca-{generation}",
            $"rotate the {CertificateSecrets.KindName(kind)} CA"
        )
        {
            State = new Stage(kind, generation, waitingFor),
        };

    private static string? FindAutomaticReason(CaKind kind, CaRotationView view) =>
        view.State.Of(kind).UsableCa switch
        {
            _ when view.Desired.UserProvidedCaSecrets.ContainsKey(kind) => "another CA was provided",
            null => "the previous CA can no longer issue certificates",
            { } current when CertificateTimes.RenewAt(current.Certificate) <= view.Now => "the previous CA expires",
            _ => null,
        };

    private IEnumerable<DueOperation> FindDue(CaKind kind, CaRotationView view, KubeObject live, ObservedState observed)
    {
        var ca = view.State.Of(kind);
        var path = FindManualAnnotation(live, RotationRequests.Annotation);
        if (ca.Next is not null)
        {
            var waitingFor =
                kind == CaKind.Cluster ? "the nodes and clients to trust the new CA" : "the nodes to trust the new CA";
            yield return Describe(kind, ca.Generation + 1, waitingFor) with
            {
                HasStarted = true,
                RequestPath = path,
                AutomaticReason = FindAutomaticReason(kind, view),
            };
        }

        // A replaced clients CA stays trusted for a year, which is no part of the operation.
        var reissue = Describe(kind, ca.Generation, "every node to serve a certificate of the new CA");
        if (
            kind == CaKind.Cluster
            && ca is { Next: null, UsableCa: { } current }
            && ca.LastTrust.Except(current.Certificates).Any()
            && RecordsOf(live, observed).Any(record => !record.IsFinished && record.Spec.Target == reissue.Target)
        )
            yield return reissue with
            {
                HasStarted = true,
            };

        if (
            view.Desired.Rotations.TryGetValue(kind, out var request)
            && !ca.HasHandled(request)
            && (ca.Next is not null || view.Desired.DefersRotations)
            && !view.Desired.UserProvidedCaSecrets.ContainsKey(kind)
        )
        {
            var waiting = ca.Next is null
                ? Describe(kind, ca.Generation + 1, "the cluster and its source to be resumed")
                : Describe(kind, ca.Generation + 2, "the previous rotation");
            yield return waiting with
            {
                RequestPath = path,
            };
        }
    }

    private sealed record Stage(CaKind Kind, int Generation, string WaitingFor);
}

/// <summary>The certificates of a cluster after every step that was possible. Immutable.</summary>
public sealed record CaRotationView(DesiredCertificates Desired, CertificateState State, DateTimeOffset Now);
