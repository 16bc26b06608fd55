namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>A bug that is injected on purpose to prove that the histories detect it.</summary>
internal enum InjectedBug
{
    None,

    /// <summary>The publisher drops every fourth outcome.</summary>
    LostOutcome,

    /// <summary>
    /// The worker is not notified of a newer pending change, and cannot see that the live resource came from a newer
    /// commit.
    /// </summary>
    NoSequenceCheck,

    /// <summary>Kafka reports every replica as in sync and every voter as caught up.</summary>
    AlwaysHealthy,
}

internal sealed class LossyPublisher(IEventPublisher inner) : IEventPublisher
{
    private int _outcomes;

    public Task PublishAsync(IReadOnlyList<PlatformEvent> events, CancellationToken cancellationToken) =>
        inner.PublishAsync(
            [
                .. events.Where(published =>
                    ChainedEventBus.FinishedChangeIdOf(published) is null || ++_outcomes % 4 != 0
                ),
            ],
            cancellationToken
        );
}

internal sealed class SequenceHidingKubernetes(IKubernetesApi inner) : DelegatingKubernetesApi(inner)
{
    public override async Task<KubeObject?> GetAsync(ObjectKey key, CancellationToken cancellationToken)
    {
        if (await base.GetAsync(key, cancellationToken) is not { } live)
            return null;
        var json = live.ToNode();
        (json["metadata"]!["annotations"] as JsonObject)?.Remove(MetadataKeys.Sequence);
        return KubeObject.Of(key.Type, json);
    }
}
