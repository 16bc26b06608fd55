namespace GitOpsKafka.Clients.Kubernetes;

/// <summary>Lets the current asynchronous flow delete one pod. Only the pod gate may create it.</summary>
public sealed class PodPermit : IDisposable
{
    private static readonly AsyncLocal<(ObjectKey Pod, long? GraceSeconds)?> Ambient = new();

    /// <param name="graceSeconds">The time that the pod has to shut down; null for the time in its spec.</param>
    public PodPermit(ObjectKey pod, long? graceSeconds = null) => Ambient.Value = (pod, graceSeconds);

    public static bool Covers(ObjectKey pod) => Ambient.Value?.Pod == pod;

    internal static long? GraceSecondsOf(ObjectKey key) => Covers(key) ? Ambient.Value?.GraceSeconds : null;

    public void Dispose() => Ambient.Value = null;
}
