namespace GitOpsKafka.Tests.Support.Generated.Model.Fields;

/// <summary>Records the commits that edit one field of an installation, and what is live after each.</summary>
internal sealed class FieldWalk(
    SpecField target,
    ResourceKey subject,
    ManifestSet installation,
    Func<ManifestSet?, ManifestSet, EditResult> validate
)
{
    private readonly JsonNode? _installedValue = target.Read(installation.Get(subject));
    private readonly List<HistoryStep> _steps = [];
    private ManifestSet? _live;
    private ManifestSet? _head;

    /// <summary>The value after the last accepted commit, or null if the field is absent.</summary>
    public JsonNode? Value => _live is null ? _installedValue : target.Read(_live.Get(subject));

    /// <summary>
    /// Whether an edit was accepted, or was denied although the field had a value. The rejection of an invalid value
    /// says nothing about the field.
    /// </summary>
    public bool IsCovering { get; private set; }

    /// <summary>Whether a rule denies the revert of the first edit.</summary>
    public bool IsOneWay { get; private set; }

    /// <summary>Commits a value, or the removal of the field for null, unless the commit would be invalid.</summary>
    public EditOutcome Try(JsonNode? value)
    {
        var manifest = installation.Get(subject);
        target.Write(manifest, value);
        var next = installation.With(manifest);
        var outcome = validate(_live ?? installation, next).Outcome;
        if (outcome == EditOutcome.Invalid)
            return outcome;

        var step = FieldSteps.Of(target, subject, Value, value, next);
        _steps.Add(step);
        _head = next;
        if (!IsCovering && !step.Edits.IsEmpty)
        {
            IsCovering = outcome == EditOutcome.Accepted || Value is not null;
            IsOneWay = outcome == EditOutcome.Accepted && validate(next, installation).Outcome == EditOutcome.Denied;
        }

        if (outcome == EditOutcome.Accepted)
            _live = next;
        return outcome;
    }

    /// <summary>Returns the commits, of which the last one has the files of the installation.</summary>
    public IEnumerable<HistoryStep> Finish()
    {
        if (_head is null || _head == installation)
            return _steps;
        var revert = FieldSteps.Of(target, subject, Value, _installedValue, installation);
        return _steps.Append(revert with { Description = $"Revert {target.Path} of {subject}" });
    }
}
