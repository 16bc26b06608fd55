namespace GitOpsKafka.Tests.Architecture.ToyKind;

/// <summary>The server that stores banners. Each Kafka cluster has one board. Thread-safe.</summary>
internal sealed class NoticeBoards
{
    private readonly ConcurrentDictionary<(ResourceKey Cluster, string Name), string> _texts = new();

    public ConcurrentQueue<string> Flashes { get; } = new();

    public BoardView Read(ResourceKey cluster) =>
        new(
            _texts
                .Where(entry => entry.Key.Cluster == cluster)
                .ToImmutableDictionary(entry => entry.Key.Name, entry => entry.Value)
        );

    public void Show(ResourceKey cluster, string name, string text) => _texts[(cluster, name)] = text;

    /// <returns>False if the banner did not exist.</returns>
    public bool Remove(ResourceKey cluster, string name) => _texts.TryRemove((cluster, name), out _);
}

/// <summary>The texts on one board, by the name of the banner. Immutable.</summary>
internal sealed record BoardView(ImmutableDictionary<string, string> Texts);
