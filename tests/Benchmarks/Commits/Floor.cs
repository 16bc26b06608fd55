using System.Diagnostics;
using System.Security.Cryptography;
using Confluent.Kafka;
using Confluent.Kafka.Admin;
using AclBinding = Confluent.Kafka.Admin.AclBinding;
using AclOperation = Confluent.Kafka.Admin.AclOperation;
using ResourceType = Confluent.Kafka.Admin.ResourceType;

namespace GitOpsKafka.Benchmarks.Commits;

/// <summary>
/// Does the least that any tool must do for a commit: <c>kubectl apply --server-side</c> of the manifests, followed by
/// batched admin calls. It writes no events or audit log. GitOpsKafka does not watch its namespace.
/// </summary>
/// <param name="concurrent">Replaces kubectl; null to use kubectl.</param>
internal sealed class Floor(Kubectl kubectl, string bootstrapServers, ConcurrentApplier? concurrent = null)
    : IDisposable
{
    public const string Namespace = "floor";

    /// <summary>Keeps the five ACLs of each user below the controller's limit of 10,000 records per request.</summary>
    private const int BatchSize = 1_000;

    private const int ScramIterations = 4_096;
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(2);

    private readonly IAdminClient _admin = new AdminClientBuilder(
        new AdminClientConfig { BootstrapServers = bootstrapServers }
    ).Build();

    public async Task<TimeSpan> CreateTopicsAsync(IReadOnlyList<string> names, CancellationToken cancellationToken)
    {
        var started = Stopwatch.GetTimestamp();
        await ApplyAsync(
            names.Select(name => CommitManifests.Topic(name, Namespace, CommitManifests.OneWeekMs)),
            cancellationToken
        );
        foreach (var batch in names.Chunk(BatchSize))
        {
            var topics = batch.Select(name => new TopicSpecification
            {
                Name = KafkaName(name),
                NumPartitions = 1,
                ReplicationFactor = 1,
                Configs = new() { ["retention.ms"] = $"{CommitManifests.OneWeekMs}" },
            });
            await _admin.CreateTopicsAsync(
                topics,
                new CreateTopicsOptions { OperationTimeout = Timeout, RequestTimeout = Timeout }
            );
        }

        // The broker creates the logs after the controller has responded. That work is not part of the floor, and
        // it must not slow down the commit that is measured next.
        var elapsed = Stopwatch.GetElapsedTime(started);
        await WaitForLogsAsync(names);
        return elapsed;
    }

    public async Task<TimeSpan> AlterTopicsAsync(IReadOnlyList<string> names, CancellationToken cancellationToken)
    {
        var started = Stopwatch.GetTimestamp();
        await ApplyAsync(
            names.Select(name => CommitManifests.Topic(name, Namespace, CommitManifests.OneDayMs)),
            cancellationToken
        );
        var retention = new ConfigEntry
        {
            Name = "retention.ms",
            Value = $"{CommitManifests.OneDayMs}",
            IncrementalOperation = AlterConfigOpType.Set,
        };
        foreach (var batch in names.Chunk(BatchSize))
        {
            var changes = batch.ToDictionary(
                name => new ConfigResource { Type = ResourceType.Topic, Name = KafkaName(name) },
                _ => new List<ConfigEntry> { retention }
            );
            await _admin.IncrementalAlterConfigsAsync(
                changes,
                new IncrementalAlterConfigsOptions { RequestTimeout = Timeout }
            );
        }

        return Stopwatch.GetElapsedTime(started);
    }

    /// <summary>
    /// Creates each user's resource, Secret, password and ACLs. Confluent's client has no call for quotas, so the floor
    /// sets none and is slightly too fast.
    /// </summary>
    public async Task<TimeSpan> CreateUsersAsync(IReadOnlyList<string> names, CancellationToken cancellationToken)
    {
        var started = Stopwatch.GetTimestamp();
        var passwords = names.ToDictionary(name => name, _ => "p" + RandomNumberGenerator.GetHexString(31));
        await ApplyAsync(
            names.SelectMany(name =>
                new[]
                {
                    CommitManifests.User(name, Namespace),
                    CommitManifests.Secret(name, Namespace, passwords[name]),
                }
            ),
            cancellationToken
        );
        foreach (var batch in names.Chunk(BatchSize))
        {
            var credentials = batch.Select(name => new UserScramCredentialUpsertion
            {
                User = KafkaName(name),
                Password = Encoding.ASCII.GetBytes(passwords[name]),
                Salt = RandomNumberGenerator.GetBytes(16),
                ScramCredentialInfo = new ScramCredentialInfo
                {
                    Mechanism = ScramMechanism.ScramSha512,
                    Iterations = ScramIterations,
                },
            });
            await _admin.AlterUserScramCredentialsAsync(
                credentials,
                new AlterUserScramCredentialsOptions { RequestTimeout = Timeout }
            );
            await _admin.CreateAclsAsync(batch.SelectMany(AclsOf), new CreateAclsOptions { RequestTimeout = Timeout });
        }

        return Stopwatch.GetElapsedTime(started);
    }

    /// <summary>Reports each resource as Ready, which an operator must do in addition to the other work.</summary>
    public async Task<TimeSpan> WriteStatusesAsync(
        string kind,
        IReadOnlyList<string> names,
        int generation,
        CancellationToken cancellationToken
    )
    {
        var started = Stopwatch.GetTimestamp();
        var statuses = names.Select(name => CommitManifests.Status(kind, name, Namespace, generation));
        await ApplyAsync(statuses, cancellationToken, isStatus: true);
        return Stopwatch.GetElapsedTime(started);
    }

    public void Dispose() => _admin.Dispose();

    private static string KafkaName(string name) => $"floor-{name}";

    private static IEnumerable<AclBinding> AclsOf(string name) =>
        [
            Acl(name, ResourceType.Topic, AclOperation.Read),
            Acl(name, ResourceType.Topic, AclOperation.Write),
            Acl(name, ResourceType.Topic, AclOperation.Describe),
            Acl(name, ResourceType.Group, AclOperation.Read),
            Acl(name, ResourceType.Group, AclOperation.Describe),
        ];

    private static AclBinding Acl(string name, ResourceType type, AclOperation operation) =>
        new()
        {
            Pattern = new ResourcePattern
            {
                Type = type,
                Name = KafkaName(name),
                ResourcePatternType = ResourcePatternType.Literal,
            },
            Entry = new AccessControlEntry
            {
                Principal = $"User:{KafkaName(name)}",
                Host = "*",
                Operation = operation,
                PermissionType = AclPermissionType.Allow,
            },
        };

    /// <summary>Lists the end offsets of the topics, which succeeds once the broker has created their logs.</summary>
    private async Task WaitForLogsAsync(IReadOnlyList<string> names)
    {
        var partitions = names
            .Select(name => new TopicPartitionOffsetSpec
            {
                TopicPartition = new TopicPartition(KafkaName(name), 0),
                OffsetSpec = OffsetSpec.Latest(),
            })
            .ToList();
        var started = Stopwatch.GetTimestamp();

        // librdkafka caches that a topic is unknown, and then finds no leader for it until the entry expires.
        while (!AreListed(names) && Stopwatch.GetElapsedTime(started) < Timeout)
            await Task.Delay(TimeSpan.FromMilliseconds(100));
        while (true)
        {
            try
            {
                await _admin.ListOffsetsAsync(partitions, new ListOffsetsOptions { RequestTimeout = Timeout });
                return;
            }
            catch (KafkaException) when (Stopwatch.GetElapsedTime(started) < Timeout)
            {
                await Task.Delay(TimeSpan.FromMilliseconds(100));
            }
        }
    }

    private bool AreListed(IEnumerable<string> names) =>
        _admin
            .GetMetadata(Timeout)
            .Topics.Select(topic => topic.Topic)
            .ToHashSet()
            .IsSupersetOf(names.Select(KafkaName));

    private async Task ApplyAsync(
        IEnumerable<string> manifests,
        CancellationToken cancellationToken,
        bool isStatus = false
    )
    {
        if (concurrent is not null)
        {
            await concurrent.ApplyAsync(manifests, isStatus, cancellationToken);
            return;
        }

        string[] flags = isStatus ? ["--subresource=status"] : [];
        // With validation, kubectl 1.34 spends about 20 ms of its own CPU time on each object, which would make the
        // floor several times slower than it has to be.
        string[] arguments = ["apply", "--server-side", "--validate=false", .. flags, "-f", "-"];
        var run = await kubectl.RunAsync(string.Join("---\n", manifests), cancellationToken, arguments);
        Console.WriteLine($"  kubectl apply took {run.EnsureSuccess().Duration.TotalSeconds:0.0} s");
    }
}
