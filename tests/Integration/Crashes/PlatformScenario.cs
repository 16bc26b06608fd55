namespace GitOpsKafka.Tests.Integration.Crashes;

/// <summary>
/// Pushes the commits of a platform and tracks what the servers must show as a result: the final state, and also how
/// often each object was written. Not thread-safe.
/// </summary>
internal sealed class PlatformScenario(CrashEnvironment environment, PodCreationCounter pods, BrokerTopicReader kafka)
{
    private readonly SortedDictionary<string, ExpectedTopic> _topics = new(StringComparer.Ordinal);
    private readonly List<string> _deletedTopics = [];
    private readonly SortedDictionary<string, int> _podCreations = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> _topicIds = new(StringComparer.Ordinal);
    private int _brokers = 3;
    private int _clusterWrites;
    private int _brokersWrites;
    private int _controllersWrites;
    private string _version = "4.2.1";
    private int _retentionHours = 168;

    public IReadOnlyCollection<string> Topics => _topics.Keys;

    /// <summary>
    /// One of the two initial topics. All tests share one Kafka cluster, so topic names start with the name of the
    /// environment.
    /// </summary>
    public string OrdersTopic => $"{environment.Name}.orders";

    public string PaymentsTopic => $"{environment.Name}.payments";

    public int Brokers => _brokers;

    public Task CreateAsync()
    {
        (_clusterWrites, _brokersWrites, _controllersWrites) = (1, 1, 1);
        foreach (var ordinal in Enumerable.Range(0, 3))
            (_podCreations[$"orders-controllers-{ordinal}"], _podCreations[$"orders-brokers-{ordinal}"]) = (1, 1);
        var files = new Dictionary<string, string?> { ["clusters/orders.yaml"] = ClusterManifest() };
        foreach (var topic in new[] { OrdersTopic, PaymentsTopic })
            files[$"topics/{topic}.yaml"] = TopicManifest(topic, _topics[topic] = new ExpectedTopic(1, 6, 86_400_000));
        return environment.PushAsync(files, "Create orders");
    }

    public Task ScaleAsync(int brokers)
    {
        foreach (var ordinal in Enumerable.Range(_brokers, Math.Max(0, brokers - _brokers)))
            _podCreations[$"orders-brokers-{ordinal}"] =
                _podCreations.GetValueOrDefault($"orders-brokers-{ordinal}") + 1;
        _brokers = brokers;
        _clusterWrites++;
        _brokersWrites++;
        return PushClusterAsync($"Run {brokers} brokers");
    }

    public Task ConfigureAsync(int retentionHours)
    {
        _retentionHours = retentionHours;
        return PushRollingChangeAsync($"Keep {retentionHours} hours");
    }

    public Task UpgradeAsync(string version)
    {
        _version = version;
        return PushRollingChangeAsync($"Upgrade to {version}");
    }

    public Task CreateTopicAsync(string name) => ChangeTopicAsync(name, new ExpectedTopic(1, 3, 86_400_000), "Create");

    public Task AddPartitionsAsync(string name, int count) =>
        ChangeTopicAsync(
            name,
            _topics[name] with
            {
                Writes = _topics[name].Writes + 1,
                Partitions = _topics[name].Partitions + count,
            },
            "Add partitions to"
        );

    public Task SetRetentionAsync(string name, int milliseconds) =>
        ChangeTopicAsync(
            name,
            _topics[name] with
            {
                Writes = _topics[name].Writes + 1,
                RetentionMs = milliseconds,
            },
            "Change retention of"
        );

    public Task DeleteTopicAsync(string name)
    {
        _topics.Remove(name);
        _topicIds.Remove(name);
        _deletedTopics.Add(name);
        return environment.PushAsync(
            new Dictionary<string, string?> { [$"topics/{name}.yaml"] = null },
            $"Delete {name}"
        );
    }

    /// <summary>
    /// Describes the first thing that does not yet match the commits. Returns null if everything matches and the audit
    /// log has an outcome for every request.
    /// </summary>
    public async Task<string?> FindPendingAsync()
    {
        if (
            !Matches(await environment.GetAsync("apis/gitopskafka.io/v1alpha1 kafkaclusters/orders"), cluster =>
                IsReady(cluster)
                && cluster.GetProperty("spec").GetProperty("brokers").GetProperty("replicas").GetInt32() == _brokers
                && cluster.GetProperty("spec").GetProperty("version").ValueEquals(_version)
                && $"{cluster.GetProperty("spec").GetProperty("config").GetProperty("log.retention.hours")}"
                    == $"{_retentionHours}"
            )
        )
            return "KafkaCluster orders";
        if (
            !await IsStatefulSetReadyAsync("orders-controllers", 3)
            || !await IsStatefulSetReadyAsync("orders-brokers", _brokers)
        )
            return "StatefulSets";
        foreach (var (name, desired) in _topics)
        {
            if (await FindPendingTopicAsync(name, desired) is { } pending)
                return pending;
        }

        // A deletion is requested only after another poll, so the audit log may not have it yet.
        foreach (var name in _deletedTopics.Except(_topics.Keys))
        {
            var live = await environment.GetAsync($"apis/gitopskafka.io/v1alpha1 kafkatopics/{name}");
            if (Matches(live, _ => true) || await kafka.FindAsync(name) is not null)
                return $"the deletion of topic {name}";
        }

        return await environment.FindPendingEventAsync();
    }

    /// <summary>Asserts that each object was written exactly once for each commit that changed it.</summary>
    public async Task AssertWrittenOnceAsync()
    {
        Assert.Equal(
            _clusterWrites,
            Generation(await environment.GetAsync("apis/gitopskafka.io/v1alpha1 kafkaclusters/orders"))
        );
        Assert.Equal(
            _brokersWrites,
            Generation(await environment.GetAsync("apis/apps/v1 statefulsets/orders-brokers"))
        );
        Assert.Equal(
            _controllersWrites,
            Generation(await environment.GetAsync("apis/apps/v1 statefulsets/orders-controllers"))
        );
        Assert.Equal(_podCreations, pods.Creations);
        foreach (var (name, desired) in _topics)
        {
            Assert.Equal(
                (name, desired.Writes),
                (name, Generation(await environment.GetAsync($"apis/gitopskafka.io/v1alpha1 kafkatopics/{name}")))
            );
            var actual = (await kafka.FindAsync(name))!;
            Assert.Equal(
                (name, _topicIds.TryGetValue(name, out var id) ? id : _topicIds[name] = actual.Id),
                (name, actual.Id)
            );
        }
    }

    private async Task<string?> FindPendingTopicAsync(string name, ExpectedTopic desired) =>
        !Matches(await environment.GetAsync($"apis/gitopskafka.io/v1alpha1 kafkatopics/{name}"), IsReady)
            ? $"KafkaTopic {name}"
        : await kafka.FindAsync(name) is { } actual
        && actual.Partitions == desired.Partitions
        && actual.Config.GetValueOrDefault("retention.ms") == $"{desired.RetentionMs}"
            ? null
        : $"topic {name}";

    private async Task<bool> IsStatefulSetReadyAsync(string name, int replicas) =>
        Matches(await environment.GetAsync($"apis/apps/v1 statefulsets/{name}"), statefulSet =>
            statefulSet.GetProperty("spec").GetProperty("replicas").GetInt32() == replicas
            && statefulSet
                .GetProperty("spec")
                .GetProperty("template")
                .GetProperty("metadata")
                .GetProperty("annotations")
                .GetProperty("gitopskafka.io/version")
                .ValueEquals(_version)
            && statefulSet.GetProperty("status").TryGetProperty("readyReplicas", out var ready)
            && ready.GetInt32() == replicas
        );

    private Task PushRollingChangeAsync(string message)
    {
        foreach (var pod in _podCreations.Keys.Where(IsRunning).ToList())
            _podCreations[pod]++;
        _clusterWrites++;
        _brokersWrites++;
        _controllersWrites++;
        return PushClusterAsync(message);
    }

    private bool IsRunning(string pod) =>
        !pod.StartsWith("orders-brokers-", StringComparison.Ordinal)
        || int.Parse(pod["orders-brokers-".Length..]) < _brokers;

    private Task ChangeTopicAsync(string name, ExpectedTopic desired, string verb) =>
        environment.PushAsync(
            new Dictionary<string, string?> { [$"topics/{name}.yaml"] = TopicManifest(name, _topics[name] = desired) },
            $"{verb} {name}"
        );

    private Task PushClusterAsync(string message) =>
        environment.PushAsync(
            new Dictionary<string, string?> { ["clusters/orders.yaml"] = ClusterManifest() },
            message
        );

    private string ClusterManifest() =>
        InNamespace(
            Manifests.Cluster(
                "orders",
                _brokers,
                _version,
                $"default.replication.factor: 3, min.insync.replicas: 2, log.retention.hours: {_retentionHours}"
            )
        );

    private string TopicManifest(string name, ExpectedTopic desired) =>
        InNamespace(Manifests.Topic(name, desired.Partitions, $"retention.ms: {desired.RetentionMs}"));

    private string InNamespace(string manifest) =>
        manifest.Replace("namespace: streaming", $"namespace: {environment.Name}", StringComparison.Ordinal);

    private static bool Matches(JsonElement? found, Func<JsonElement, bool> predicate) =>
        found is { ValueKind: JsonValueKind.Object } json && predicate(json);

    private static long Generation(JsonElement? found) =>
        found!.Value.GetProperty("metadata").GetProperty("generation").GetInt64();

    /// <summary>Returns whether the resource is ready, as <c>kubectl wait</c> and kstatus determine it.</summary>
    internal static bool IsReady(JsonElement resource) =>
        resource.TryGetProperty("status", out var status)
        && status.TryGetProperty("observedGeneration", out var observedGeneration)
        && observedGeneration.GetInt64() == resource.GetProperty("metadata").GetProperty("generation").GetInt64()
        && status
            .GetProperty("conditions")
            .EnumerateArray()
            .Any(condition =>
                condition.GetProperty("type").ValueEquals("Ready")
                && condition.GetProperty("status").ValueEquals("True")
            );

    /// <summary>The expected state of a topic.</summary>
    /// <param name="Writes">The number of times that its manifest was written, including the creation.</param>
    private sealed record ExpectedTopic(int Writes, int Partitions, int RetentionMs);
}
