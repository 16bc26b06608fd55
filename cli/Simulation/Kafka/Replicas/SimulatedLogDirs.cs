namespace GitOpsKafka.Cli.Simulation.Kafka.Replicas;

/// <summary>Tracks in which log directory each replica of one broker is. Guarded by the cluster's lock.</summary>
internal sealed class SimulatedLogDirs
{
    private const int ReplicaNotAvailable = 9;
    private const int LogDirNotFound = 57;

    private readonly Dictionary<PartitionId, (string Path, long Bytes)> _replicas = [];
    private readonly Dictionary<PartitionId, (string Path, DateTimeOffset Start, DateTimeOffset End)> _copies = [];

    /// <summary>The directories that were requested for replicas which the broker does not have yet.</summary>
    private readonly Dictionary<PartitionId, string> _preferred = [];

    /// <summary>The replicas that were created after the broker had started.</summary>
    private readonly HashSet<PartitionId> _new = [];

    /// <summary>The volumes on which the broker has a log directory.</summary>
    public ImmutableArray<MountedVolume> Volumes { get; private set; } = [];

    /// <summary>The number of replicas that were on a volume without which the broker then started.</summary>
    public int AbandonedReplicas { get; private set; }

    /// <summary>Chooses the directories as the start script does.</summary>
    public void Start(ImmutableArray<MountedVolume> mounted)
    {
        var wasRetiring = Volumes.Where(volume => !volume.IsConfigured).Select(volume => volume.Path).ToList();
        var kept = _replicas
            .Where(replica => !_new.Contains(replica.Key) || !wasRetiring.Contains(replica.Value.Path))
            .Select(replica => replica.Value.Path)
            .Concat(_copies.Values.Select(copy => copy.Path))
            .ToHashSet(StringComparer.Ordinal);
        AbandonedReplicas += _replicas.Values.Count(replica => mounted.All(volume => volume.Path != replica.Path));
        Volumes = mounted.Any(volume => volume.IsConfigured)
            ? mounted.RemoveAll(volume => !volume.IsConfigured && !kept.Contains(volume.Path))
            : mounted;
        foreach (var (partition, _) in _replicas.Where(replica => !Has(replica.Value.Path)).ToList())
            Remove(partition);
        _new.Clear();
        _preferred.Clear();
    }

    /// <summary>Completes the due copies, and puts each new replica in the requested or emptiest directory.</summary>
    public void Update(Dictionary<PartitionId, long> sizes, DateTimeOffset now)
    {
        foreach (var partition in _replicas.Keys.Except(sizes.Keys).ToList())
            Remove(partition);
        foreach (var (partition, bytes) in sizes)
        {
            var path = _replicas.GetValueOrDefault(partition).Path;
            if (_copies.TryGetValue(partition, out var copy) && copy.End <= now && _copies.Remove(partition))
                path = copy.Path;
            if (path is null)
            {
                _new.Add(partition);
                _preferred.Remove(partition, out path);
            }

            _replicas[partition] = (path ?? FindEmptiest(), bytes);
        }
    }

    /// <summary>Queues a copy behind the others, or cancels one.</summary>
    public PartitionError? Move(PartitionId partition, string path, double bytesPerSecond, DateTimeOffset now)
    {
        if (!Has(path))
            return new PartitionError(partition, LogDirNotFound, $"{partition}: {path} is not a log directory");
        if (!_replicas.TryGetValue(partition, out var replica))
        {
            _preferred[partition] = path;
            return new PartitionError(partition, ReplicaNotAvailable, $"{partition}: the replica is not available");
        }

        if (_copies.GetValueOrDefault(partition).Path == path)
            return null;
        _copies.Remove(partition);
        var start = _copies.Values.Select(copy => copy.End).Append(now).Max();
        if (replica.Path != path)
            _copies[partition] = (path, start, start + TimeSpan.FromSeconds(0.1 + (replica.Bytes / bytesPerSecond)));
        return null;
    }

    public ImmutableArray<ReplicaSize> ReplicasIn(string path, DateTimeOffset now) =>
        [
            .. from replica in _replicas
            where replica.Value.Path == path
            select new ReplicaSize(replica.Key, replica.Value.Bytes, 0, IsFuture: false),
            .. from copy in _copies
            where copy.Value.Path == path
            let fraction = Math.Max(0, (now - copy.Value.Start) / (copy.Value.End - copy.Value.Start))
            select new ReplicaSize(copy.Key, (long)(_replicas[copy.Key].Bytes * fraction), 0, IsFuture: true),
        ];

    private bool Has(string path) => Volumes.Any(volume => volume.Path == path);

    private string FindEmptiest() =>
        Volumes is [var only]
            ? only.Path
            : Volumes.MinBy(volume => _replicas.Values.Count(replica => replica.Path == volume.Path))!.Path;

    private void Remove(PartitionId partition)
    {
        _replicas.Remove(partition);
        _copies.Remove(partition);
    }
}
