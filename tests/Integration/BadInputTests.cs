namespace GitOpsKafka.Tests.Integration;

/// <summary>
/// Tests invalid or malicious repository contents with a dedicated reconciler. Each error must be reported with its
/// position, nothing may change, and the next valid commit must recover.
/// </summary>
[Collection(LivePlatformCollection.Name)]
public sealed class BadInputTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    private const string ValidCluster = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaCluster
        metadata: {name: reports, namespace: streaming}
        spec:
          version: 4.2.1
          internalTls: false
          authorization: {type: none}
          listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none} }]
          controllers: {replicas: 1, storage: {volumes: [{id: 0, size: 1Gi}]}}
          brokers: {replicas: 1, storage: {ephemeral: true} }
          rebalance: {onScaleOut: Manual}

        """;

    [SkippableFact]
    [Trait("Category", "Soak")]
    public Task Invalid_commits_are_rejected_and_the_next_valid_commit_recovers() =>
        RunOnPlatformAsync(async () =>
        {
            await using var source = await TrackedRepository.StartAsync(Platform, "reports");
            await source.CommitAsync("Begin", ("platform/reports.yaml", ValidCluster));
            await source.WaitForRevisionAsync();
            await WaitForReadyAsync("KafkaCluster", "reports");

            var mismatches = new List<string>();
            foreach (var (description, expected, write) in Cases.Where((_, index) => Campaign.IsSoak || index % 4 == 0))
            {
                var before = SpecAndGeneration(await GetLiveAsync(KeyOf("KafkaCluster", "reports")));
                write(source.WorkingCopy.Folder);
                await source.CommitAsync(description);
                var rejected = await Platform.Events.WaitForAsync<PlatformEvent.RevisionRejected>(
                    rejected => rejected.Commit.Sha == source.Sha,
                    $"{description} to be rejected"
                );
                Output.WriteLine(
                    $"{description, -34} "
                        + $"{rejected.Errors[0]}{(rejected.Errors.Length > 1 ? $" (+{rejected.Errors.Length - 1})" : "")}"
                );
                mismatches.AddRange(
                    expected
                        .Split('|')
                        .Where(part => !rejected.Errors.Any(error => error.Contains(part, StringComparison.Ordinal)))
                        .Select(part => $"{description}: no error contains \"{part}\"")
                );
                Assert.Equal(before, SpecAndGeneration(await GetLiveAsync(KeyOf("KafkaCluster", "reports"))));
                await source.RestorePreviousFilesAsync();
                await source.CommitAsync($"Undo: {description}", ("platform/reports.yaml", ValidCluster));
                await source.WaitForRevisionAsync();
            }

            Assert.Empty(mismatches);
            Assert.DoesNotContain(Platform.Events.All, arrival =>
                arrival.Envelope.Data
                    is PlatformEvent.ChangeRequested { Resource.Name: "reports", Operation: not ChangeOperation.Create }
            );
        });

    [SkippableFact]
    public Task Emptied_rewritten_or_unreachable_repository_deletes_nothing() =>
        RunOnPlatformAsync(async () =>
        {
            await using var source = await TrackedRepository.StartAsync(Platform, "returns");
            var key = KeyOf("KafkaCluster", "returns");
            var valid = ValidCluster.Replace("name: reports", "name: returns", StringComparison.Ordinal);
            await source.CommitAsync("Begin", ("platform/returns.yaml", valid));
            await source.WaitForRevisionAsync();
            await WaitForReadyAsync("KafkaCluster", "returns");

            await source.CommitAsync(
                "Lose every manifest",
                ("platform/returns.yaml", null),
                ("platform/README.md", "Soon\n")
            );
            var blocked = await Platform.Events.WaitForAsync<PlatformEvent.ChangeBlocked>(
                blocked => blocked.Cause.Commit.Sha == source.Sha,
                "the empty revision to be blocked"
            );
            Assert.Equal("EmptyRevision", blocked.Reason.Code);
            await AssertNotDeletedAsync(key);

            await source.CommitAsync("Lose the folder", ("platform/README.md", null));
            await source.WaitForLogAsync("PathNotFound");
            await AssertNotDeletedAsync(key);

            await source.CommitAsync("Return", ("platform/returns.yaml", valid));
            var sequence = (await source.WaitForRevisionAsync()).Commit.Sequence;

            await source.WorkingCopy.GitAsync(default, "reset", "--quiet", "--hard", "HEAD~2");
            await source.CommitAsync(
                "Rewritten",
                isForced: true,
                (
                    "platform/returns.yaml",
                    valid.Replace("brokers: {replicas: 1", "brokers: {replicas: 2", StringComparison.Ordinal)
                )
            );
            Assert.True(
                (await source.WaitForRevisionAsync()).Commit.Sequence > sequence,
                "The sequence number did not increase after the force push."
            );
            await Eventually.TrueAsync(
                async () => GetSpecField(await GetLiveAsync(key), "brokers", "replicas").GetInt32() == 2,
                "the rewritten commit to be applied"
            );

            await source.WorkingCopy.GitAsync(default, "push", "--quiet", "origin", "HEAD:refs/heads/other");
            await source.WorkingCopy.GitAsync(
                default,
                "-C",
                source.Repository.Path,
                "update-ref",
                "-d",
                "refs/heads/main"
            );
            await source.NotifyReconcilerAsync();
            await source.WaitForLogAsync("BranchNotFound");
            await AssertNotDeletedAsync(key);
            await source.CommitAsync(
                "The branch is back",
                (
                    "platform/returns.yaml",
                    valid.Replace("brokers: {replicas: 1", "brokers: {replicas: 3", StringComparison.Ordinal)
                )
            );
            await source.WaitForRevisionAsync();

            await Platform.Git.PauseAsync();
            await source.NotifyReconcilerAsync();
            await source.WaitForLogAsync("Unreachable");
            await AssertNotDeletedAsync(key);
            await Platform.Git.ResumeAsync(default);
            await source.CommitAsync(
                "The server is back",
                (
                    "platform/returns.yaml",
                    valid.Replace("brokers: {replicas: 1", "brokers: {replicas: 4", StringComparison.Ordinal)
                )
            );
            await source.WaitForRevisionAsync();
            await Eventually.TrueAsync(
                async () => GetSpecField(await GetLiveAsync(key), "brokers", "replicas").GetInt32() == 4,
                "the last commit to be applied"
            );
            Assert.DoesNotContain(Platform.Events.All, arrival =>
                arrival.Envelope.Data
                    is PlatformEvent.ChangeRequested { Resource.Name: "returns", Operation: ChangeOperation.Delete }
            );
        });

    private static (string What, string Expected, Action<string> Write)[] Cases { get; } =
    [
        (
            "broken YAML",
            "platform/topics.yaml:3:|[YAML-01]",
            FileWriter("apiVersion: gitopskafka.io/v1alpha1\nkind: KafkaTopic\nmetadata: {name: orders.v1\nspec: }\n")
        ),
        (
            "two documents with one name",
            "platform/twice.yaml:3:12:|[SCHEMA-11]|platform/reports.yaml",
            FileWriter(ValidCluster, "twice.yaml")
        ),
        (
            "unknown kind",
            ":2:1: kind|KafkaTopik|[SCHEMA-04]",
            FileWriter(Topic("orders.v1").Replace("kind: KafkaTopic", "kind: KafkaTopik"))
        ),
        (
            "unknown field",
            ":4:|spec.partitons|partitions|[SCHEMA-01]",
            FileWriter(Topic("orders.v1").Replace("partitions", "partitons"))
        ),
        ("duplicate keys", ":5:|[YAML-06]", FileWriter(Topic("orders.v1").TrimEnd() + "\nspec: {}\n")),
        ("tabs", "[YAML-02]|:2:", FileWriter("apiVersion: gitopskafka.io/v1alpha1\n\tkind: KafkaTopic\n")),
        ("a file of 50 MB", "platform/topics.yaml: |[GIT-02]", folder =>
            File.WriteAllText(PathOf(folder), "# " + new string('x', 50_000_000))
        ),
        ("an alias bomb", "[YAML-", FileWriter(AliasBomb())),
        ("a link out of the repository", "platform/passwd.yaml: |[GIT-01]", folder =>
            File.CreateSymbolicLink(PathOf(folder, "passwd.yaml"), "/etc/passwd")
        ),
        ("invalid UTF-8", "platform/topics.yaml:|[YAML-03]", folder =>
            File.WriteAllBytes(PathOf(folder), [.. Encoding.ASCII.GetBytes("# Gr"), 0xFC, 0xDF, (byte)'e', (byte)'\n'])
        ),
        (
            "a rule violation",
            ":4:|spec.config[cleanup.policy]|[KT-15]",
            FileWriter(
                Topic("orders.v1").Replace("partitions: 3", "config: {cleanup.policy: sometimes}, partitions: 3")
            )
        ),
        ("a mistyped group", "apiVersion|[SCHEMA-04]", FileWriter(Topic("orders.v1").Replace("kafka.io", "kafa.io"))),
    ];

    private static string Topic(string name) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata: {name: {{name}}, namespace: streaming}
            spec: {clusterRef: {name: reports}, partitions: 3, replicationFactor: 1}

            """;

    /// <summary>
    /// Returns YAML with nine levels of nine aliases, which expands one kilobyte to 387 million values.
    /// </summary>
    private static string AliasBomb()
    {
        var text = new StringBuilder("a0: &a0 [x, x, x, x, x, x, x, x, x]\n");
        foreach (var level in Enumerable.Range(1, 9))
            text.Append($"a{level}: &a{level} [{string.Join(", ", Enumerable.Repeat($"*a{level - 1}", 9))}]\n");
        return text.ToString();
    }

    private static Action<string> FileWriter(string text, string file = "topics.yaml") =>
        folder => File.WriteAllText(PathOf(folder, file), text);

    private static string PathOf(string folder, string file = "topics.yaml") => Path.Combine(folder, "platform", file);

    private static string SpecAndGeneration(KubeObject live) =>
        live.Json.GetProperty("spec").GetRawText() + live.Generation;

    private async Task AssertNotDeletedAsync(ObjectKey key)
    {
        // Wait for two ticks of the reconciler, after which it would have requested any deletion.
        await Task.Delay(TimeSpan.FromSeconds(1));
        Assert.False((await GetLiveAsync(key)).IsTerminating);
    }

    /// <summary>A repository and the reconciler that tracks its <c>platform</c> folder.</summary>
    private sealed class TrackedRepository(LivePlatform platform, GitRepository repository, WorkingCopy workingCopy)
        : IAsyncDisposable
    {
        private ProductProcess? _reconciler;

        public WorkingCopy WorkingCopy => workingCopy;

        public GitRepository Repository => repository;

        public string Sha { get; private set; } = "";

        public static async Task<TrackedRepository> StartAsync(LivePlatform platform, string name)
        {
            var repository = await platform.Git.CreateRepositoryAsync(name, default);
            return new TrackedRepository(platform, repository, await repository.CloneAsync(default));
        }

        public Task CommitAsync(string message, params (string Path, string? Text)[] files) =>
            CommitAsync(message, isForced: false, files);

        public async Task CommitAsync(string message, bool isForced, params (string Path, string? Text)[] files)
        {
            Sha = await workingCopy.CommitAsync(Files(files), message, default);
            await workingCopy.PushAsync(default, isForced);
            await NotifyReconcilerAsync();
        }

        /// <summary>Restores the files of the previous commit without changing the history.</summary>
        public async Task RestorePreviousFilesAsync()
        {
            await workingCopy.GitAsync(default, "rm", "-r", "--quiet", "platform");
            await workingCopy.GitAsync(default, "checkout", "--quiet", "HEAD~1", "--", "platform");
        }

        public async Task NotifyReconcilerAsync()
        {
            if (_reconciler is null)
            {
                _reconciler = platform.CreateReconciler(repository, "--path", "platform", "--maximum-deletes", "5");
                await _reconciler.StartWithoutReadinessAsync(default);
            }

            await platform.SendHookAsync(_reconciler);
        }

        public Task<PlatformEvent.RevisionObserved> WaitForRevisionAsync() =>
            platform.Events.WaitForAsync<PlatformEvent.RevisionObserved>(
                observed => observed.Commit.Sha == Sha,
                $"commit {Sha} of {repository.Name}"
            );

        public Task WaitForLogAsync(string text) =>
            Eventually.TrueAsync(
                () => Task.FromResult(_reconciler!.Log.Contains(text, StringComparison.Ordinal)),
                $"\"{text}\" in the log"
            );

        public ValueTask DisposeAsync() => _reconciler?.DisposeAsync() ?? ValueTask.CompletedTask;
    }
}
