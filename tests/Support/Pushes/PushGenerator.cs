namespace GitOpsKafka.Tests.Support.Pushes;

/// <summary>
/// Generates pushes whose commits add, remove, move, rename, break and repair manifests. ChainGenerator cannot replace
/// it: a chain is one line of commits for one source, and it drops the commits that the product finds invalid, so it
/// could not show that the product rejects a valid commit.
/// </summary>
/// <param name="manifests">Everything that the repository can declare, as the first commit declares it.</param>
internal sealed class PushGenerator(Random random, IReadOnlyList<Manifest> manifests)
{
    private static readonly string[] Folders = ["", "streams/", "shop/eu/"];
    private static readonly string[] Suffixes = ["", "-v2", "-v3"];

    private readonly List<GeneratedCommit> _commits = [];
    private GeneratedCommit? _head;

    private Snapshot Current => _head!.Snapshot;

    public GeneratedPush First()
    {
        Commit("declare everything", new Snapshot(manifests.ToImmutableSortedDictionary(m => m.Name, m => m)));
        return new GeneratedPush("push", [_head!], _head!);
    }

    public GeneratedPush Next()
    {
        var start = _commits.Count;
        var count = random.Next(1, 6);
        var description = "push";
        // The target can be the middle of an earlier push, which then becomes a head.
        var older = Pick([.. _commits.Where(commit => HasPinnedManifests(commit.Snapshot))]);
        switch (random.Next(10))
        {
            case 0:
                (_head, count, description) = (older, 0, $"force push back to #{older.Number}");
                break;
            case 1:
                (_head, description) = (older, $"force push on top of #{older.Number}");
                break;
            case 2:
                (_head, description) = (null, "force push of an unrelated history");
                Commit($"import the files of #{older.Number}", older.Snapshot);
                count--;
                break;
        }

        AddCommits(count);
        return new GeneratedPush(description, _commits[start..], _head!);
    }

    /// <summary>Returns a push with a valid head that lacks about half of what the previous head declared.</summary>
    public GeneratedPush Last()
    {
        var removable = Current.Manifests.Values.Where(manifest => !manifest.IsPinned).ToArray();
        random.Shuffle(removable);
        var removed = removable[..((removable.Length + 1) / 2)];
        Commit(
            $"repair everything, and remove {string.Join(", ", removed.Select(manifest => manifest.Name))}",
            removed.Aggregate(Current.Repair(), (snapshot, manifest) => snapshot.Without(manifest))
        );
        return new GeneratedPush("last push", [_head!], _head!);
    }

    public bool HasPinnedManifests(Snapshot snapshot) =>
        manifests.All(manifest => !manifest.IsPinned || snapshot.Manifests.ContainsKey(manifest.Name));

    /// <summary>Adds commits. A move may take two of them, between which no source declares the manifest.</summary>
    private void AddCommits(int count)
    {
        Manifest? moving = null;
        for (var remaining = count; remaining > 0; remaining--)
        {
            if (moving is not null && (remaining == 1 || random.Next(3) > 0))
            {
                var moved = random.Next(3) == 0 ? Break(Move(moving)) : Move(moving);
                Commit($"add {moved}", Current.With(moved));
                moving = null;
            }
            else if (!Current.IsValid && random.Next(3) > 0)
                Commit("repair everything", Current.Repair());
            else if (moving is null && remaining > 1 && random.Next(2) == 0)
            {
                moving = Pick([.. Current.Manifests.Values]);
                Commit($"remove {moving}", Current.Without(moving));
            }
            else
                Edit(Pick([.. manifests.Where(manifest => manifest.Name != moving?.Name)]));
        }
    }

    private void Edit(Manifest original)
    {
        if (!Current.Manifests.TryGetValue(original.Name, out var manifest))
        {
            var added = Move(original);
            Commit($"add {added}", Current.With(added));
            return;
        }

        switch (random.Next(12))
        {
            case < 3 when !manifest.IsPinned:
                Commit($"remove {manifest}", Current.Without(manifest));
                break;
            case < 9:
                var moved = Move(manifest);
                Commit($"move {manifest} to {moved}", Current.With(moved));
                break;
            case < 11:
                var broken = Break(manifest);
                Commit($"break {broken}", Current.With(broken));
                break;
            default:
                Commit($"rename the folder {manifest.Source}", Current with { RenamedFolder = manifest.Source });
                break;
        }
    }

    /// <summary>Changes the folder, and often the source or the name of the resource.</summary>
    private Manifest Move(Manifest manifest)
    {
        var moved = manifest with { Folder = Pick([.. Folders.Where(folder => folder != manifest.Folder)]) };
        if (!manifest.IsPinned && random.Next(2) == 0)
            moved = moved with { Source = Snapshot.Sources.Single(source => source != manifest.Source) };
        if (manifest.Kind != Manifest.Servers && random.Next(3) == 0)
            moved = moved with { Suffix = Pick([.. Suffixes.Where(suffix => suffix != manifest.Suffix)]) };
        return moved;
    }

    private Manifest Break(Manifest manifest) =>
        manifest with
        {
            Defect =
                manifest.Kind == Manifest.Servers
                    ? Pick([Defect.SyntaxError, Defect.SchemaError])
                    : Pick([Defect.SyntaxError, Defect.SchemaError, Defect.RuleViolation]),
        };

    private void Commit(string message, Snapshot snapshot)
    {
        _head = new GeneratedCommit(_commits.Count + 1, _head, message, snapshot);
        _commits.Add(_head);
    }

    private T Pick<T>(T[] items) => items[random.Next(items.Length)];
}
