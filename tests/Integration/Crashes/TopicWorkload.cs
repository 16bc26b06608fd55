namespace GitOpsKafka.Tests.Integration.Crashes;

/// <summary>
/// Simulates commits by application teams. Each commit creates, changes or deletes one topic, and does not wait for the
/// previous commit to be applied. Not thread-safe.
/// </summary>
internal sealed class TopicWorkload(CrashEnvironment environment, BrokerTopicReader kafka)
{
    private readonly SortedDictionary<string, (int Partitions, int RetentionMs)> _topics = new(StringComparer.Ordinal);
    private readonly HashSet<string> _deletedTopics = new(StringComparer.Ordinal);

    /// <summary>The number of topic commits that were pushed.</summary>
    public int CommitCount { get; private set; }

    /// <summary>Pushes the cluster that contains all topics.</summary>
    public Task PushClusterAsync() =>
        environment.PushAsync(
            new Dictionary<string, string?> { ["clusters/orders.yaml"] = InNamespace(Manifests.Cluster("orders")) },
            "Create orders"
        );

    public Task PushRandomChangeAsync(Random random)
    {
        CommitCount++;
        var existing = _topics.Keys.ElementAtOrDefault(random.Next(_topics.Count + 1));
        return random.Next(10) switch
        {
            < 2 when existing is not null => SetAsync(
                existing,
                (_topics[existing].Partitions + 1, _topics[existing].RetentionMs),
                "Add a partition to"
            ),
            < 4 when existing is not null => SetAsync(
                existing,
                (_topics[existing].Partitions, 1_000_000 + CommitCount),
                "Change retention of"
            ),
            4 when existing is not null => DeleteAsync(existing),
            _ => SetAsync($"{environment.Name}.topic-{CommitCount:d3}", (1, 86_400_000), "Create"),
        };
    }

    /// <summary>
    /// Describes the first thing that does not yet match the newest commit. Returns null if every topic matches its
    /// last commit in Kubernetes and in Kafka, every deleted topic is absent from both, and the audit log has an
    /// outcome for every request.
    /// </summary>
    public async Task<string?> FindPendingAsync()
    {
        foreach (var (name, desired) in _topics)
        {
            if (
                await environment.GetAsync($"apis/gitopskafka.io/v1alpha1 kafkatopics/{name}")
                    is not { ValueKind: System.Text.Json.JsonValueKind.Object } live
                || !PlatformScenario.IsReady(live)
            )
                return $"KafkaTopic {name}";
            if (
                await kafka.FindAsync(name) is not { } actual
                || actual.Partitions != desired.Partitions
                || actual.Config.GetValueOrDefault("retention.ms") != $"{desired.RetentionMs}"
            )
                return $"topic {name}";
        }

        foreach (var name in _deletedTopics)
        {
            if (
                await environment.GetAsync($"apis/gitopskafka.io/v1alpha1 kafkatopics/{name}") is not null
                || await kafka.FindAsync(name) is not null
            )
                return $"the deletion of {name}";
        }

        return await environment.FindPendingEventAsync();
    }

    /// <summary>
    /// Asserts that each existing topic has its own create request, and that each deleted topic with a create request
    /// also has a delete request. A topic that was created and deleted between two polls may be absent from the audit
    /// log, because the reconciler tracks the tip of the branch and not each commit.
    /// </summary>
    public void AssertRequested(IReadOnlyCollection<PlatformEvent.ChangeRequested> requests)
    {
        var created = requests
            .Where(request => request.Operation == ChangeOperation.Create)
            .Select(request => request.Resource.Name)
            .ToHashSet(StringComparer.Ordinal);
        Assert.DoesNotContain(_topics.Keys, name => !created.Contains(name));
        var deleted = requests
            .Where(request => request.Operation == ChangeOperation.Delete)
            .Select(request => request.Resource.Name)
            .ToHashSet(StringComparer.Ordinal);
        Assert.DoesNotContain(_deletedTopics, name => created.Contains(name) && !deleted.Contains(name));
    }

    private Task SetAsync(string name, (int Partitions, int RetentionMs) desired, string verb)
    {
        _topics[name] = desired;
        var text = InNamespace(Manifests.Topic(name, desired.Partitions, $"retention.ms: {desired.RetentionMs}"));
        return environment.PushAsync(
            new Dictionary<string, string?> { [$"topics/{name}.yaml"] = text },
            $"{verb} {name}"
        );
    }

    private Task DeleteAsync(string name)
    {
        _topics.Remove(name);
        _deletedTopics.Add(name);
        return environment.PushAsync(
            new Dictionary<string, string?> { [$"topics/{name}.yaml"] = null },
            $"Delete {name}"
        );
    }

    private string InNamespace(string manifest) =>
        manifest.Replace("namespace: streaming", $"namespace: {environment.Name}", StringComparison.Ordinal);
}
