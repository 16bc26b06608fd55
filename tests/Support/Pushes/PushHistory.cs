namespace GitOpsKafka.Tests.Support.Pushes;

/// <summary>
/// One seeded run of pushes and incidents. It fails if an object is deleted that no valid head lacked, or if the
/// servers do not converge on the last head.
/// </summary>
/// <param name="repositories">One repository with both sources, or one for each.</param>
/// <param name="manifests">Everything that the repositories can declare, as the first commit declares it.</param>
internal sealed class PushHistory(
    IPushPlatform platform,
    IReadOnlyList<SourceRepository> repositories,
    IReadOnlyList<Manifest> manifests,
    Random random
)
{
    /// <summary>The seconds between two steps. A short pause interrupts the work on the previous push.</summary>
    private static readonly double[] Pauses = [0.1, 0.3, 1, 3, 10, 40];

    private readonly PushGenerator _generator = new(new Random(random.Next()), manifests);
    private readonly DeletionOracle _oracle = new();
    private readonly List<string> _lines = [];

    /// <summary>
    /// Imitates a reconciler that falls back to the middle of a rejected push, to test the oracle: the branch moves to
    /// the newest valid commit of such a push.
    /// </summary>
    public bool FallsBackIntoPushes { get; init; }

    public List<string> Failures { get; } = [];

    /// <summary>How often each kind of push, incident and deletion has occurred.</summary>
    public SortedDictionary<string, long> Counts { get; } = new(StringComparer.Ordinal);

    /// <summary>Returns a generator for a seed. Without scrambling, adjacent seeds would start similarly.</summary>
    public static Random CreateRandom(int seed) => new(unchecked((int)(seed * 2654435761L)));

    public async Task RunAsync(int pushes)
    {
        var first = _generator.First();
        await PushAsync(first);
        await ConvergeAsync(first.Head.Snapshot);
        for (var push = 0; push < pushes && Failures.Count == 0; push++)
        {
            // Without a pause, the push arrives while a process is down.
            while (random.Next(5) < 2)
            {
                await CauseAsync(platform.Incidents[random.Next(platform.Incidents.Count)]);
                if (random.Next(2) == 0)
                    await PauseAsync();
            }

            await PushAsync(_generator.Next());
            await (random.Next(5) == 0 ? SettleAsync() : PauseAsync());
        }

        if (Failures.Count > 0)
            return;
        var last = _generator.Last();
        await PushAsync(last);
        // The servers can match the head by chance, while a request from an earlier head is still on its way.
        await SettleAsync();
        await ConvergeAsync(last.Head.Snapshot);
    }

    /// <summary>
    /// Checks the deletions since the last call. The history calls it before anything changes what may be deleted, so
    /// every deletion is checked against the heads at its own time.
    /// </summary>
    public void Check(Dictionary<string, string> existing)
    {
        foreach (var (name, isAllowed) in _oracle.FindDeletions(existing))
        {
            var kind = manifests.Single(manifest => manifest.Name == name).Kind;
            Count($"deletion of a {kind}");
            if (isAllowed)
                Log($"{kind} {name} is deleted");
            else
                Fail($"{kind} {name} is deleted, although no valid head lacked it");
        }
    }

    public Task CauseAsync(Incident incident)
    {
        Log($"incident: {incident}");
        Count($"incident {incident}");
        return platform.CauseAsync(incident);
    }

    public void Fail(string failure)
    {
        Failures.Add(failure);
        Log($"FAILURE: {failure}");
    }

    public override string ToString() => string.Join('\n', _lines);

    private async Task PushAsync(GeneratedPush push)
    {
        var head = push.Head;
        Log($"{push.Description}{string.Concat(push.Commits.Select(commit => $"\n{"", 12}{commit}"))}");
        Count(push.Description.Split(" #")[0]);
        Count(head.Snapshot.IsValid ? "valid head" : "invalid head");
        var order = repositories.ToArray();
        random.Shuffle(order);
        foreach (var repository in order)
        {
            if (repository != order[0] && random.Next(2) == 0)
                await PauseAsync();
            Check(await platform.ObserveAsync());
            var sha = repository.MoveBranch(FallsBackIntoPushes ? FindFallback(push) : head);
            _oracle.RecordHead(repository.Sources, head.Snapshot);
            var states = repository.Sources.Select(source =>
                $"{(head.Snapshot.IsValidFor(source) ? "valid" : "invalid")} for {source}"
            );
            Log($"the head is #{head.Number} ({sha[..7]}), {string.Join(" and ", states)}");
            if (random.Next(3) > 0)
                platform.NotifyPush();
        }
    }

    private GeneratedCommit FindFallback(GeneratedPush push) =>
        push.Commits.LastOrDefault(commit => commit.Snapshot.IsValid && _generator.HasPinnedManifests(commit.Snapshot))
        ?? push.Head;

    private Task PauseAsync() => platform.WaitAsync(Pauses[random.Next(Pauses.Length)]);

    private async Task SettleAsync()
    {
        var isSettled = await platform.SettleAsync();
        Check(await platform.ObserveAsync());
        if (!isSettled)
            return;
        _oracle.ForgetPastHeads();
        Log("earlier heads no longer justify a deletion");
    }

    /// <summary>Waits until exactly the objects of a valid head exist.</summary>
    private async Task ConvergeAsync(Snapshot head)
    {
        var deadline = platform.Elapsed + platform.ConvergenceTimeout;
        while (await FindDifferenceAsync(head) is { } difference)
        {
            if (platform.Elapsed >= deadline)
            {
                Fail($"not converged after {platform.ConvergenceTimeout}: {difference}");
                return;
            }

            await platform.ApproveDeletionsAsync();
            await platform.WaitAsync(2);
        }

        Log("converged");
    }

    private async Task<string?> FindDifferenceAsync(Snapshot head)
    {
        var existing = await platform.ObserveAsync();
        Check(existing);
        var declared = head.Manifests.Values.Where(manifest => manifest.Kind != Manifest.Servers).ToList();
        return Compare("the servers", existing.Keys, declared.ConvertAll(manifest => manifest.Name))
            ?? Compare(
                "the resources",
                await platform.ListResourcesAsync(),
                declared.ConvertAll(manifest => manifest.ResourceName)
            );
    }

    private static string? Compare(string place, IReadOnlyCollection<string> actual, List<string> declared)
    {
        if (declared.Except(actual).FirstOrDefault() is { } missing)
            return $"{place} lack {missing}";
        return actual.Except(declared).FirstOrDefault() is { } extra ? $"{place} still include {extra}" : null;
    }

    private void Count(string what) => Counts[what] = Counts.GetValueOrDefault(what) + 1;

    private void Log(string text) => _lines.Add($"{platform.Elapsed.TotalSeconds, 8:F2}s {text}");
}
