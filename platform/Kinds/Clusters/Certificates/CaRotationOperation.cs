using GitOpsKafka.Platform.Certificates;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Clusters.Certificates;

/// <summary>
/// Replaces a CA of a cluster. The target follows from the CA that is replaced. The progress is in Secrets, so nothing
/// is known without a <see cref="CaRotationView"/>.
/// </summary>
public sealed class CaRotationOperation : OperationType
{
    private CaRotationOperation()
        : base("ca-rotation") { }

    public static CaRotationOperation Instance { get; } = new();

    public override string WayOut =>
        $"A rotation completes once it has started. Before that, remove the annotation {RotationRequests.Annotation}.";

    /// <summary>A user-provided CA can have the name of the one that it replaces, and so the same target.</summary>
    public override IEnumerable<DueOperation> FindDue(KubeObject live, ObservedState observed) =>
        ViewOf(live, observed) is { } view
            ? Enum.GetValues<CaKind>()
                .SelectMany(kind => FindDue(kind, view, live, observed))
                .DistinctBy(due => due.Target)
            : [];

    public override OperationResult? Conclude(KafkaOperation record, KubeObject live, ObservedState observed)
    {
        if (ClusterCertificates.TlsNodes(ReadableClusters.Read(live)).IsEmpty)
            return OperationResult.Withdrawn("the cluster no longer uses TLS");
        if (ViewOf(live, observed) is not { } view || record.Status.ReadState<Stage>() is not { } stage)
            return null;
        var ca = view.State.Of(stage.Kind);
        // A record is still waiting if its start could not be stored.
        if (record.IsWaiting && (stage.Request is null || !ca.HasHandled(stage.Request)))
            return OperationResult.Withdrawn("its request was removed");
        // Another rotation has taken over, and the nodes leave the replaced CA with that one.
        if (ca.Next is not null)
            return null;
        var isProvided = ca.ProvidedCa is { } provided && provided.Certificate == ca.Certificate;
        return isProvided || record.Spec.Target != TargetOf(stage.Kind, ca.Certificate, view)
            ? OperationResult.Succeeded
            : new(OperationPhase.Unconfirmed, "the Secret with the key of the new CA was deleted or replaced");
    }

    public override (string Reason, string Message)? ProgressOf(KafkaOperation record, KubeObject live) =>
        record.Status.ReadState<Stage>() is { } stage ? ("Progressing", $"waiting for {stage.WaitingFor}") : null;

    private static CaRotationView? ViewOf(KubeObject live, ObservedState observed) =>
        observed.ViewsOf<CaRotationView>().GetValueOrDefault(ResourceKinds.ResourceOf(live.Key));

    /// <summary>Returns <c>cluster-ca-2</c> for the rotation that replaces the first generated cluster CA.</summary>
    /// <param name="replaced">Null if its certificate cannot be read.</param>
    private static string TargetOf(CaKind kind, Certificate? replaced, CaRotationView view) =>
        CertificateSecrets.GenerationOf(view.Desired.Cluster, kind, replaced) is { } generation
            ? $"{CertificateSecrets.KindName(kind)}-ca-{generation + 1}"
            : $"{CertificateSecrets.KindName(kind)}-ca-after-{replaced?.Thumbprint[..8] ?? "unknown"}";

    private static DueOperation Describe(string target, Stage stage) =>
        new(target, $"rotate the {CertificateSecrets.KindName(stage.Kind)} CA") { State = stage };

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
        var target = TargetOf(kind, ca.Certificate, view);
        var path = FindManualAnnotation(live, RotationRequests.Annotation);
        if (ca.Next is not null)
        {
            var waitingFor =
                kind == CaKind.Cluster ? "the nodes and clients to trust the new CA" : "the nodes to trust the new CA";
            yield return Describe(target, new Stage(kind, waitingFor)) with
            {
                HasStarted = true,
                RequestPath = path,
                AutomaticReason = FindAutomaticReason(kind, view),
            };
        }

        // A replaced clients CA stays trusted for a year, which is no part of the operation.
        if (
            kind == CaKind.Cluster
            && ca is { Next: null, UsableCa: { } current }
            && ca.LastTrust.Except(current.Certificates).Any()
        )
        {
            var reissue = new Stage(kind, "every node to serve a certificate of the new CA");
            foreach (var record in RecordsOf(live, observed).Where(record => record.IsRunning))
            {
                if (record.Spec.Target != target && record.Status.ReadState<Stage>()?.Kind == kind)
                    yield return Describe(record.Spec.Target, reissue) with
                    {
                        HasStarted = true,
                    };
            }
        }

        if (
            view.Desired.Rotations.TryGetValue(kind, out var request)
            && !ca.HasHandled(request)
            && (ca.Next is not null || view.Desired.DefersRotations)
            && !view.Desired.UserProvidedCaSecrets.ContainsKey(kind)
        )
        {
            var waiting = ca.Next is null
                ? Describe(target, new Stage(kind, "the cluster and its source to be resumed", request))
                : Describe(
                    TargetOf(kind, ca.Next.Certificate, view),
                    new Stage(kind, "the previous rotation", request)
                );
            yield return waiting with
            {
                RequestPath = path,
            };
        }
    }

    /// <param name="Request">The entry of the annotation that waits; null once the rotation has started.</param>
    private sealed record Stage(CaKind Kind, string WaitingFor, string? Request = null);
}

/// <summary>The certificates of a cluster after every step that was possible. Immutable.</summary>
public sealed record CaRotationView(DesiredCertificates Desired, CertificateState State, DateTimeOffset Now);
