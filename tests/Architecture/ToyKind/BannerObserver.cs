using GitOpsKafka.Clients.Observers;
using GitOpsKafka.Core.Kinds.Clusters;

namespace GitOpsKafka.Tests.Architecture.ToyKind;

/// <summary>Reads the notice boards for the reconciler, so that it detects drift on them.</summary>
internal sealed class BannerObserver(NoticeBoards boards) : KindObserver<BoardView>
{
    public override ResourceType Type => BannerKind.Instance.Type;

    public override ResourceType ServerType => ClusterKind.Instance.Type;

    public override Task<BoardView> ObserveAsync(ResourceKey server, CancellationToken cancellationToken) =>
        Task.FromResult(boards.Read(server));
}
