namespace GitOpsKafka.Tests.Support.Pushes;

/// <summary>
/// Decides which objects may be deleted, only from the generated heads and the content of the servers. An object may be
/// deleted once after a moment in which the heads of both sources were valid and lacked it. The permission outlasts a
/// revert until <see cref="ForgetPastHeads"/>, because the reconciler needs time to read the revert.
/// </summary>
internal sealed class DeletionOracle
{
    private readonly Dictionary<string, Snapshot> _heads = [];

    /// <summary>The objects that a head has declared since their last deletion, so that they may yet appear.</summary>
    private readonly HashSet<string> _expected = [];
    private readonly HashSet<string> _deletable = [];
    private IReadOnlyDictionary<string, string> _existing = new Dictionary<string, string>();

    private IEnumerable<string> Declared =>
        _heads.SelectMany(head => head.Value.Of(head.Key)).Select(manifest => manifest.Name);

    /// <summary>Records that the heads of some sources have moved at the same time.</summary>
    public void RecordHead(IEnumerable<string> sources, Snapshot head)
    {
        foreach (var source in sources)
            _heads[source] = head;
        Update();
    }

    /// <summary>Call this when the installation has had the time to read the heads and to finish its work.</summary>
    public void ForgetPastHeads()
    {
        _expected.Clear();
        _deletable.Clear();
        Update();
    }

    /// <summary>Returns the objects that were deleted since the last call, even if they exist again.</summary>
    /// <param name="existing">For each object in the servers, a value that changes if it is recreated.</param>
    public List<(string Name, bool IsAllowed)> FindDeletions(IReadOnlyDictionary<string, string> existing)
    {
        List<(string, bool)> deletions = [];
        foreach (var (name, identity) in _existing)
        {
            if (existing.GetValueOrDefault(name) == identity)
                continue;
            deletions.Add((name, _deletable.Remove(name)));
            _expected.Remove(name);
        }

        _existing = existing;
        Update();
        return deletions;
    }

    private void Update()
    {
        _expected.UnionWith(Declared);
        if (_heads.All(head => head.Value.IsValidFor(head.Key)))
            _deletable.UnionWith(_expected.Concat(_existing.Keys).Except(Declared));
    }
}
