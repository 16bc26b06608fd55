using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Core.Kinds.Clusters.Certificates;

/// <summary>
/// Replaces the CA that is the target. The ID is an entry of the annotation, or empty if the state of the CA has caused
/// the rotation. The progress is in Secrets, so nothing is known without a <see cref="CaRotationView"/>.
/// </summary>
public sealed class CaRotationOperation : OperationType
{
    private CaRotationOperation()
        : base("ca-rotation") => IsRemembered = true;

    public static CaRotationOperation Instance { get; } = new();

    public override string WayOut =>
        $"A rotation completes once it has started. Before that, remove the annotation {RotationRequests.Annotation}.";

    public override IEnumerable<OperationRequest> FindRequests(KubeObject resource, ObservedState observed) =>
        ViewOf(resource, observed) is { } view
            ? Enum.GetValues<CaKind>().SelectMany(kind => FindRequestsOf(kind, view, resource, observed))
            : [];

    /// <summary>Returns the state with which a waiting record is marked as running, or null if it must wait.</summary>
    /// <param name="unfinished">All unfinished rotations of the cluster.</param>
    public static object? PlanStart(KafkaOperation record, IEnumerable<KafkaOperation> unfinished, CaRotationView view)
    {
        if (record is not { IsWaiting: true, MissingApproval: null } || KindOf(record) is not { } kind)
            return null;

        // The withdrawal of a record may not have been stored.
        var isBusy = unfinished.Any(other => other.IsRunning && KindOf(other) == kind);
        return FindUnhandled(kind, view) == record.Spec.Request && FindObstacle(kind, view, isBusy) is null
            ? StartStage(kind, view)
            : null;
    }

    /// <summary>
    /// Returns the value for <see cref="DesiredCertificates.Rotations"/>. A record counts only for the CA with which it
    /// was started, so an outdated copy of it rotates nothing.
    /// </summary>
    public ImmutableDictionary<CaKind, string> FindStarted(
        KubeObject live,
        CertificateState state,
        ObservedState observed
    ) =>
        ImmutableDictionary<CaKind, string>.Empty.SetItems(
            from kind in Enum.GetValues<CaKind>()
            from record in RunningOf(kind, live, observed)
            where record.Spec.Request.Length > 0 && !IsReplaced(state.Of(kind), record)
            select KeyValuePair.Create(kind, record.Spec.Request)
        );

    public override OperationResult? Conclude(KafkaOperation record, KubeObject live, ObservedState observed)
    {
        if (ClusterCertificates.TlsNodes(ReadableClusters.Read(live)).IsEmpty)
            return OperationResult.Stopped(record, "the cluster stopped using TLS") with { MustSettle = false };
        if (ViewOf(live, observed) is not { } view || KindOf(record) is not { } kind)
            return null;

        var ca = view.State.Of(kind);
        if (record.IsWaiting)
            return record.Spec.Request == ca.HandledRequest
                ? new(OperationPhase.Skipped, "a new CA was generated before this rotation started")
                : OperationResult.Withdrawn("its request was removed, or a CA was provided");

        var isProvided = ca.ProvidedCa is { } provided && provided.Certificate == ca.Certificate;
        return IsReplaced(ca, record) || (isProvided && record.Spec.Request.Length == 0)
            ? OperationResult.Succeeded
            : new(OperationPhase.Unconfirmed, "the key of the new CA was deleted, or the previous CA was provided");
    }

    public override (string Reason, string Message)? ProgressOf(KafkaOperation record, KubeObject live) =>
        record.Status.ReadState<Stage>() is { } stage ? ("Progressing", $"waiting for {stage.WaitingFor}") : null;

    private static CaRotationView? ViewOf(KubeObject live, ObservedState observed) =>
        observed.ViewsOf<CaRotationView>().GetValueOrDefault(ResourceKinds.ResourceOf(live.Key));

    private static string TargetOf(CaKind kind) => $"{CertificateSecrets.KindName(kind)}-ca";

    private static CaKind? KindOf(KafkaOperation record) =>
        record.Spec.Target == TargetOf(CaKind.Cluster) ? CaKind.Cluster
        : record.Spec.Target == TargetOf(CaKind.Clients) ? CaKind.Clients
        : null;

    private static bool IsReplaced(LiveCa ca, KafkaOperation running) =>
        ca.Certificate?.Thumbprint != running.Status.ReadState<Stage>()?.Replaces;

    private static Stage StartStage(CaKind kind, CaRotationView view) =>
        new(TrustWait(kind), view.State.Of(kind).Certificate?.Thumbprint);

    private static string TrustWait(CaKind kind) =>
        kind == CaKind.Cluster ? "the nodes and clients to trust the new CA" : "the nodes to trust the new CA";

    /// <summary>Returns the entry of the annotation, unless the Secret has it as handled or the CA is user-provided.</summary>
    private static string? FindUnhandled(CaKind kind, CaRotationView view) =>
        view.Desired.EntryForGeneratedCa(kind) is { } entry && entry != view.State.Of(kind).HandledRequest
            ? entry
            : null;

    /// <param name="isBusy">Whether a record of the CA is running.</param>
    /// <returns>What a requested rotation waits for before its start, or null.</returns>
    private static string? FindObstacle(CaKind kind, CaRotationView view, bool isBusy)
    {
        var ca = view.State.Of(kind);
        if (isBusy || ca.Next is not null)
            return "the previous rotation";
        if (ca.UsableCa is null)
            return "the current CA to become valid";
        return view.Desired.DefersRotations ? "the cluster and its source to be resumed" : null;
    }

    /// <returns>What a running rotation waits for; null if it has ended.</returns>
    private static string? FindWait(KafkaOperation record, CaKind kind, CaRotationView view)
    {
        var ca = view.State.Of(kind);
        if (ca.Next is not null)
            return TrustWait(kind);
        if (!IsReplaced(ca, record))
        {
            var lacksKey = record.Spec.Request.Length > 0 && record.Spec.Request != ca.HandledRequest;
            return lacksKey && !view.Desired.UserProvidedCaSecrets.ContainsKey(kind) ? "the key of the new CA" : null;
        }

        // A replaced clients CA stays trusted for a year, which is no part of the operation.
        return kind == CaKind.Cluster && ca.UsableCa is { } current && ca.LastTrust.Except(current.Certificates).Any()
            ? "every node to serve a certificate of the new CA"
            : null;
    }

    private static string FindAutomaticReason(CaKind kind, CaRotationView view) =>
        view.State.Of(kind).UsableCa switch
        {
            _ when view.Desired.UserProvidedCaSecrets.ContainsKey(kind) => "another CA was provided",
            null => "the previous CA can no longer issue certificates",
            { } current when CertificateTimes.RenewAt(current.Certificate) <= view.Now => "the previous CA expires",
            _ => "the Secret of the CA has an unfinished rotation",
        };

    private IEnumerable<KafkaOperation> RunningOf(CaKind kind, KubeObject live, ObservedState observed) =>
        UnfinishedOf(live, observed).Where(record => record.IsRunning && KindOf(record) == kind);

    private IEnumerable<OperationRequest> FindRequestsOf(
        CaKind kind,
        CaRotationView view,
        KubeObject live,
        ObservedState observed
    )
    {
        var ca = view.State.Of(kind);
        var running = RunningOf(kind, live, observed).ToList();
        foreach (var record in running)
        {
            if (FindWait(record, kind, view) is { } wait)
                yield return RequestOf(record.Spec.Request, kind, live) with
                {
                    State = new Stage(wait, record.Status.ReadState<Stage>()?.Replaces),
                };
        }

        if (running.Count == 0 && ca.Next is not null)
            yield return RequestOf(id: "", kind, live) with
            {
                HasStarted = true,
                AutomaticReason = FindAutomaticReason(kind, view),
                State = StartStage(kind, view),
            };

        // This request precedes the handled one, whose new record ends the doubt.
        var handled = ca.HandledRequest is { } last ? RequestOf(last, kind, live) : null;
        if (FindUnhandled(kind, view) is { } entry && !running.Exists(record => record.Spec.Request == entry))
            yield return RequestOf(entry, kind, live) with
            {
                State = FindObstacle(kind, view, running.Count > 0) is { } obstacle ? new Stage(obstacle) : null,
                ApprovalReason =
                    handled is not null && handled.FindRecordObject(observed) is null
                        ? "the last rotation has no record, so this one may have run before a restore"
                        : null,
            };

        if (handled is not null && !UnfinishedOf(live, observed).Any(handled.Identifies))
            yield return handled with
            {
                AutomaticReason =
                    view.Desired.EntryForGeneratedCa(kind) == handled.Id ? null : "the Secret of the CA has the value",
                KnownResult = new KafkaOperationStatus
                {
                    Phase = OperationPhase.Skipped,
                    Message = "a new CA was generated for this value before it had a record",
                },
            };
    }

    /// <summary>The server is the key of the resource, because a lost status has no cluster ID.</summary>
    private OperationRequest RequestOf(string id, CaKind kind, KubeObject live) =>
        RequestOfState(live, TargetOf(kind), $"rotate the {CertificateSecrets.KindName(kind)} CA") with
        {
            Id = id,
            Server = $"{ResourceKinds.ResourceOf(live.Key)}",
            Path = FindManualAnnotation(live, RotationRequests.Annotation),
        };

    /// <param name="Replaces">The thumbprint of the CA at the start; null before that, or if it was unreadable.</param>
    private sealed record Stage(string WaitingFor, string? Replaces = null);
}

/// <summary>The certificates of a cluster after every step that was possible. Immutable.</summary>
public sealed record CaRotationView(DesiredCertificates Desired, CertificateState State, DateTimeOffset Now);
