using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Core.Manifests.Revisions;

/// <summary>
/// Collects the errors and warnings of a revision from its files, which must be added in the order of their names.
/// Warnings that will not be listed are only counted, because every resource of a valid commit may have one. Not
/// thread-safe.
/// </summary>
/// <param name="limit">The maximum number of errors, and of warnings, to list.</param>
internal sealed class RevisionProblems(int limit)
{
    private readonly Dictionary<ResourceKey, (string File, int Line)> _definitions = [];
    private readonly List<ManifestError> _fileErrors = [];

    /// <summary>The file errors that the more specific violation of a rule replaces.</summary>
    private readonly HashSet<ManifestError> _replaced = [];

    private readonly List<ManifestError> _errors = [];
    private readonly List<ManifestError> _warnings = [];
    private int _omittedErrors;
    private int _omittedWarnings;
    private string? _lastFile;
    private bool _hasEnoughWarnings;

    /// <summary>The number of warnings, including those that will not be listed.</summary>
    public int WarningCount => _warnings.Count + _omittedWarnings;

    /// <summary>Adds the problems that the parser found. Call it before the resources of the file are added.</summary>
    public void AddFile(ManifestFile file)
    {
        // Within a file, warnings are not found in the order in which they are listed.
        _hasEnoughWarnings |= _warnings.Count > limit && file.File != _lastFile;
        _lastFile = file.File;
        _fileErrors.AddRange(file.Errors.AsSpan());
        _warnings.AddRange(file.Warnings.AsSpan());
        _omittedErrors += file.OmittedErrors;
        _omittedWarnings += file.OmittedWarnings;
    }

    /// <summary>Only counts the warnings of a file without errors, unless they may have to be listed.</summary>
    /// <returns>False if the file must be added.</returns>
    public bool TryCount(int warnings)
    {
        if (warnings > 0 && _warnings.Count <= limit)
            return false;
        _omittedWarnings += warnings;
        return true;
    }

    /// <summary>Adds the problems of a document that has a resource.</summary>
    public void AddResource(string file, ManifestDocument document, ValidationResult validation)
    {
        var result = CombinedValidationResult.Combine(validation, document.Problems);
        if (!document.Problems.IsEmpty)
        {
            foreach (var problem in document.Problems.Except(result.SchemaViolations))
                _replaced.Add(ToError(file, document, problem));
        }

        foreach (var violation in result.RuleViolations)
        {
            if (violation.Severity == Severity.Deny)
                _errors.Add(ToError(file, document, violation));
            else if (_hasEnoughWarnings)
                _omittedWarnings++;
            else
                _warnings.Add(ToError(file, document, violation));
        }

        CheckDuplicate(file, document);
        if (document.Desired is { } desired && PolicyGate.CheckManifestSize(desired.Manifest.Json) is { } message)
            _warnings.Add(ToError(file, document, FieldPath.Spec, SchemaRules.ManifestTooLarge, message));
    }

    /// <summary>Returns the collected errors and the additional ones, sorted and truncated.</summary>
    public ImmutableArray<ManifestError> ListErrors(IEnumerable<ManifestError> additional)
    {
        var errors = _fileErrors.Where(error => !_replaced.Contains(error)).Concat(_errors).Concat(additional);
        return ManifestErrors.Truncate(ManifestErrors.Sort(errors), limit, _omittedErrors);
    }

    /// <summary>Returns the warnings, sorted and truncated.</summary>
    public ImmutableArray<ManifestError> ListWarnings() =>
        ManifestErrors.Truncate(ManifestErrors.Sort(_warnings), limit, _omittedWarnings);

    private void CheckDuplicate(string file, ManifestDocument document)
    {
        var key = document.Desired?.Key ?? document.Value!.Key;
        if (_definitions.TryAdd(key, (file, document.Line)))
            return;
        var first = _definitions[key];
        var message = $"{key} is already defined at {first.File}:{first.Line}";
        _errors.Add(ToError(file, document, FieldPath.Name, SchemaRules.DuplicateResource, message));
    }

    private static ManifestError ToError(string file, ManifestDocument document, Violation violation) =>
        ToError(file, document, violation.Path, violation.RuleId, violation.Body);

    private static ManifestError ToError(
        string file,
        ManifestDocument document,
        FieldPath path,
        string rule,
        string message
    )
    {
        var (line, column) = document.PositionOf(path);
        return new ManifestError(file, line, column, path, rule, message);
    }
}
