namespace GitOpsKafka.Tests.Integration.Backups.Histories;

/// <summary>The steps, the event counts and the violations of one history. Thread-safe.</summary>
internal sealed class HistoryLog(int seed)
{
    private readonly Lock _gate = new();
    private readonly string _file = CreateFile(seed);
    private readonly ConcurrentQueue<string> _violations = new();
    private readonly ConcurrentDictionary<HistoryEvent, long> _counts = new();

    /// <summary>The folder with a file of steps for each seed.</summary>
    public static string Folder => Path.Combine(Checkout.Root, "artifacts", "backup-histories");

    public int Seed => seed;

    public IReadOnlyCollection<string> Violations => _violations;

    public long CountOf(HistoryEvent kind) => _counts.GetValueOrDefault(kind);

    public void Count(HistoryEvent kind, long count = 1) => _counts.AddOrUpdate(kind, count, (_, sum) => sum + count);

    public void Write(string line)
    {
        lock (_gate)
            File.AppendAllText(_file, $"{TimeProvider.System.GetUtcNow():HH:mm:ss.fff} {line}\n");
    }

    public void Fail(string violation)
    {
        _violations.Enqueue($"Seed {seed}: {violation}");
        Write(violation);
    }

    private static string CreateFile(int seed)
    {
        var file = Path.Combine(Directory.CreateDirectory(Folder).FullName, $"{seed}.log");
        File.WriteAllText(file, "");
        return file;
    }
}
