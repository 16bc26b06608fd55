using GitOpsKafka.Core.Kinds.Schemas;

namespace GitOpsKafka.Cli.Simulation.Kafka.Registries;

/// <summary>
/// Simulates one schema registry, which responds while one of its pods is Ready or if it is external.
/// It compares a new schema only with the latest version. Thread-safe.
/// </summary>
internal sealed class SimulatedRegistry(ResourceKey key) : ISchemaRegistry
{
    private readonly Lock _lock = new();
    private readonly HashSet<string> _readyPods = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, List<RegisteredSchema>> _subjects = new(StringComparer.Ordinal);
    private readonly Dictionary<string, SchemaCompatibility> _subjectLevels = new(StringComparer.Ordinal);
    private readonly List<string> _ids = [];
    private SchemaCompatibility _globalLevel = SchemaCompatibility.Backward;

    /// <summary>Whether every request fails, whatever the state of the pods.</summary>
    public bool IsUnreachable { get; set; }

    public SchemaCompatibility GlobalLevel => _globalLevel;

    /// <summary>The levels of the subjects that have their own.</summary>
    public IReadOnlyDictionary<string, SchemaCompatibility> SubjectLevels => _subjectLevels;

    /// <summary>All versions by subject, including the deleted ones.</summary>
    public IReadOnlyDictionary<string, List<RegisteredSchema>> Subjects => _subjects;

    /// <summary>Discards all state, as the deletion of the Kafka cluster that stores it does.</summary>
    public void Reset()
    {
        lock (_lock)
        {
            ReplaceData([], []);
            _subjectLevels.Clear();
            _globalLevel = SchemaCompatibility.Backward;
        }
    }

    public void OnPodChanged(string pod, bool isReady)
    {
        lock (_lock)
            _ = isReady ? _readyPods.Add(pod) : _readyPods.Remove(pod);
    }

    public Task<RegistryView> DescribeAsync(
        IReadOnlyCollection<string> subjectsWithCompatibility,
        CancellationToken cancellationToken
    ) => RespondAsync(() => View(_subjects.Keys, subjectsWithCompatibility), cancellationToken);

    public Task ProbeAsync(CancellationToken cancellationToken) => DescribeAsync([], cancellationToken);

    public async Task<SubjectView> DescribeSubjectAsync(
        Schema schema,
        SubjectView? previous,
        CancellationToken cancellationToken
    )
    {
        var view = await FindAsync(schema, cancellationToken);
        lock (_lock)
        {
            var versions = ActiveVersions(schema.SubjectName).Select(version => version.Version);
            return new SubjectView(schema.LookupHash(), [.. versions], view.Place!)
            {
                Level = view.Levels[schema.SubjectName],
            };
        }
    }

    public Task<RegistryView> FindAsync(Schema schema, CancellationToken cancellationToken) =>
        RespondAsync(
            () =>
            {
                var match = ActiveVersions(schema.SubjectName)
                    .LastOrDefault(version => version.Text == IdentityOf(schema));
                return View([schema.SubjectName], [schema.SubjectName]) with
                {
                    Compatibility = match is null && ActiveVersions(schema.SubjectName).Any() ? _globalLevel : null,
                    Place = match is null
                        ? SchemaRegistration.None
                        : new SchemaRegistration(match.Version, 1 + _ids.IndexOf(match.Text)),
                };
            },
            cancellationToken
        );

    public Task<StoredSchema?> ReadSchemaAsync(int id, string subject, CancellationToken cancellationToken) =>
        RespondAsync(
            () =>
                _ids.ElementAtOrDefault(id - 1) is { } text ? new StoredSchema(FingerprintOf(text), _ids.Count) : null,
            cancellationToken
        );

    public Task<int?> FindIdAsync(string subject, int version, CancellationToken cancellationToken) =>
        RespondAsync(
            () =>
                ActiveVersions(subject).FirstOrDefault(other => other.Version == version) is { } found
                    ? 1 + _ids.IndexOf(found.Text)
                    : (int?)null,
            cancellationToken
        );

    /// <summary>Removes all subjects and IDs, as the loss of the registry's storage does.</summary>
    /// <returns>The action that restores them.</returns>
    public Action LoseData()
    {
        lock (_lock)
        {
            var subjects = _subjects.ToList();
            var ids = _ids.ToList();
            ReplaceData([], []);
            return () => ReplaceData(subjects, ids);
        }
    }

    public Task RegisterAsync(Schema schema, CancellationToken cancellationToken) =>
        RespondAsync(
            () =>
            {
                var (subject, text) = (schema.SubjectName, IdentityOf(schema));
                if (
                    schema.Spec.References.FirstOrDefault(reference =>
                        ActiveVersions(reference.Subject).All(version => version.Version != reference.Version)
                    ) is
                    { } missing
                )
                    throw ISchemaRegistry.MissingReference(schema, missing);
                if (ActiveVersions(subject).Any(version => version.Text == text))
                    return false;
                _ = RootTypeOf(schema.Spec); // rejects a schema that is not JSON
                var level = _subjectLevels.GetValueOrDefault(subject, _globalLevel);
                if (ActiveVersions(subject).LastOrDefault()?.FindIncompatibility(schema.Spec, level) is { } problem)
                    throw CreateFailure(
                        isRejection: true,
                        $"Incompatible schema, compatibility_mode={level}: {problem}"
                    );
                if (!_ids.Contains(text))
                    _ids.Add(text);
                if (!_subjects.TryGetValue(subject, out var versions))
                    _subjects[subject] = versions = [];
                versions.Add(new RegisteredSchema(versions.Count + 1, text, schema.Spec));
                return true;
            },
            cancellationToken
        );

    public Task SetCompatibilityAsync(
        string? subject,
        SchemaCompatibility? level,
        CancellationToken cancellationToken
    ) =>
        RespondAsync(
            () =>
            {
                if (subject is null)
                    _globalLevel = level!.Value;
                else if (level is { } subjectLevel)
                    _subjectLevels[subject] = subjectLevel;
                else
                    _subjectLevels.Remove(subject);
                return true;
            },
            cancellationToken
        );

    public Task<bool> DeleteAsync(string subject, CancellationToken cancellationToken) =>
        RespondAsync(
            () =>
            {
                if (ActiveVersions(subject).LastOrDefault() is not { } latest)
                    return false;
                var referencing = _subjects
                    .Values.SelectMany(versions => versions)
                    .Where(version =>
                        version.References.Any(reference =>
                            reference.Subject == subject && reference.Version == latest.Version
                        )
                    )
                    .ToList();
                if (referencing.Exists(version => !version.IsDeleted))
                    throw new ServerApiException(isRejection: false, "One or more references exist to the schema")
                    {
                        Server = ISchemaRegistry.Server,
                        Reason = ISchemaRegistry.SubjectReferenced,
                    };
                if (referencing.Count > 0)
                    return false;
                foreach (var version in ActiveVersions(subject))
                    version.IsDeleted = true;
                return true;
            },
            cancellationToken
        );

    /// <summary>A registry returns the text and the references of a schema as they were registered.</summary>
    private string FingerprintOf(string identity)
    {
        var registered = _subjects.Values.SelectMany(versions => versions).First(version => version.Text == identity);
        return SchemaFingerprint.Of(registered.Spec.Schema ?? "", registered.References);
    }

    private void ReplaceData(List<KeyValuePair<string, List<RegisteredSchema>>> subjects, List<string> ids)
    {
        lock (_lock)
        {
            _subjects.Clear();
            foreach (var (subject, versions) in subjects)
                _subjects[subject] = versions;
            _ids.Clear();
            _ids.AddRange(ids);
        }
    }

    /// <summary>Returns the versions that are not deleted. Version numbers are not reused after a deletion.</summary>
    private IEnumerable<RegisteredSchema> ActiveVersions(string subject) =>
        _subjects.GetValueOrDefault(subject, []).Where(version => !version.IsDeleted);

    private RegistryView View(IEnumerable<string> subjects, IEnumerable<string> levels) =>
        new(
            subjects
                .Where(subject => ActiveVersions(subject).Any())
                .ToImmutableSortedDictionary(
                    subject => subject,
                    subject => ActiveVersions(subject).Last().Version,
                    StringComparer.Ordinal
                ),
            _globalLevel
        )
        {
            Levels = levels.ToImmutableDictionary(
                subject => subject,
                subject =>
                    _subjectLevels.TryGetValue(subject, out var subjectLevel)
                        ? subjectLevel
                        : (SchemaCompatibility?)null,
                StringComparer.Ordinal
            ),
        };

    private static string IdentityOf(Schema schema) =>
        string.Join(
            '\n',
            schema
                .Spec.References.Select(reference => $"{reference}")
                .Prepend(schema.Spec.Schema)
                .Prepend($"{schema.Spec.Type}")
        );

    internal static string RootTypeOf(SchemaSpec schema)
    {
        try
        {
            return
                schema.Type != SchemaType.Protobuf
                && JsonElement.Parse(schema.Schema) is { ValueKind: JsonValueKind.Object } json
                && json.TryGetProperty("type", out var type)
                ? $"{type}"
                : "any";
        }
        catch (JsonException failure)
        {
            throw CreateFailure(isRejection: true, $"Invalid {schema.Type} schema. Error: {failure.Message}");
        }
    }

    internal Task<T> RespondAsync<T>(Func<T> call, CancellationToken cancellationToken)
    {
        lock (_lock)
            return SimulatedCalls.Execute(Respond, cancellationToken);

        T Respond() =>
            IsUnreachable || (_readyPods.Count == 0 && !ServerPolicy.IsExternal(key))
                ? throw CreateFailure(isRejection: false, $"no pod of {key} is reachable")
                : call();
    }

    private static ServerApiException CreateFailure(bool isRejection, string message) =>
        new(isRejection, message) { Server = ISchemaRegistry.Server };
}
