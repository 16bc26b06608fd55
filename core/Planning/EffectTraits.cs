namespace GitOpsKafka.Core.Planning;

/// <summary>
/// An effect whose description lists the work that remains, so that a new description shows progress. The reconciler
/// requests a change again if it makes no progress.
/// </summary>
public interface IProgressEffect;

/// <summary>
/// An effect that changes the configuration of a server without changing anything in Kubernetes. The reconciler
/// discards the cached views of the server when it requests the effect.
/// </summary>
public interface IServerConfigEffect;

/// <summary>
/// An effect on a server whose status stays Ready if the effect fails. No status reports the failure, so the reconciler
/// requests the effect again as soon as the worker has stopped trying.
/// </summary>
public interface IUnreportedFailureEffect;

/// <summary>
/// An effect that repairs drift which locks clients out. If the same drift occurs again, the reconciler requests the
/// effect without its usual pause.
/// </summary>
public interface IUrgentRepairEffect;

/// <summary>An effect that states that a deletion leaves the object in its server, so that no data is lost.</summary>
public interface IRetainEffect;

/// <summary>An effect that restarts pods because their template or their configuration is outdated.</summary>
public interface IRestartEffect
{
    /// <summary>The causes as the pods and their templates reveal them, which are rarely fields of the spec.</summary>
    ImmutableArray<string> Reasons { get; }
}
