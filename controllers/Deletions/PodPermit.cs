using GitOpsKafka.Platform.Objects;

namespace GitOpsKafka.Controllers.Deletions;

/// <summary>Lets the current asynchronous flow delete one pod. Only the pod gate may create it.</summary>
internal sealed class PodPermit : IDisposable
{
    private static readonly AsyncLocal<ObjectKey?> Ambient = new();

    public PodPermit(ObjectKey pod) => Ambient.Value = pod;

    public static bool Covers(ObjectKey pod) => Ambient.Value == pod;

    public void Dispose() => Ambient.Value = null;
}
