namespace GitOpsKafka.Core.Manifests;

/// <summary>
/// Collects the errors of one file. It keeps errors up to a limit and only counts the rest. Not thread-safe.
/// </summary>
internal sealed class ManifestErrorList(string file, int limit)
{
    private readonly List<ManifestError> _errors = [];

    /// <summary>The number of errors that exceeded the limit and were not kept.</summary>
    public int OmittedCount { get; private set; }

    /// <summary>The total number of errors, including the omitted ones.</summary>
    public int Count => _errors.Count + OmittedCount;

    public void Add(TextPosition position, string rule, string message, FieldPath? path = null)
    {
        if (_errors.Count < limit)
            _errors.Add(new ManifestError(file, position.Line, position.Column, path, rule, message));
        else
            OmittedCount++;
    }

    public void AddAll(ManifestErrorList other)
    {
        foreach (var error in other._errors)
            Add(new TextPosition(error.Line, error.Column), error.RuleId, error.Message, error.Path);
        OmittedCount += other.OmittedCount;
    }

    public ImmutableArray<ManifestError> ToSorted() => ManifestErrors.Sort(_errors);
}
