namespace GitOpsKafka.Core.Manifests.Revisions;

/// <summary>
/// Provides the documents of a commit to the rules, as a <see cref="RelatedResourceSet"/> does, and is updated for the
/// next commit. It keeps the result of each document until a query of its rules finds something else. Not thread-safe.
/// </summary>
internal sealed class DocumentIndex : IRelatedResources
{
    private readonly Dictionary<RelatedQuery, IndexedQuery> _queries = [];

    /// <summary>The indexes that the rules have used, with the kind of each.</summary>
    private readonly Dictionary<ResourceIndex, string> _indexes = [];
    private readonly HashSet<ResourceKey> _duplicates = [];

    /// <summary>The queries of the document that is being validated.</summary>
    private readonly HashSet<IndexedQuery> _read = [];
    private readonly List<IndexedDocument> _expiring = [];

    public bool HasDuplicates => _duplicates.Count > 0;

    /// <summary>Replaces the documents of the changed files, and discards the results that may have changed.</summary>
    /// <returns>The keys of the resources in those documents.</returns>
    public ResourceKey[] Update(HashSet<IndexedDocument> removed, List<IndexedDocument> added)
    {
        var changed = removed.SelectMany(QueriesThatFind).ToHashSet();
        // In the reverse order, the removal of many documents does not shift the rest of a list each time.
        foreach (var document in removed.Reverse())
        {
            foreach (var query in QueriesThatFind(document))
                query.Found.RemoveAt(query.Found.BinarySearch(document, IndexedDocument.Order));
        }

        foreach (var document in added)
        {
            foreach (var query in QueriesThatFind(document))
            {
                query.Found.Insert(~query.Found.BinarySearch(document, IndexedDocument.Order), document);
                changed.Add(query);
            }
        }

        var keys = removed
            .Concat(added)
            .Select(document => document.Content.Desired?.Key)
            .OfType<ResourceKey>()
            .Distinct()
            .ToArray();
        foreach (var key in keys)
        {
            // The first document with a key hides the others, so a change of one can reveal or hide another.
            var documents = Get(QueryOf(key)).Found;
            if (documents.Count > 1)
                _duplicates.Add(key);
            else if (!_duplicates.Remove(key))
                continue;
            changed.UnionWith(documents.SelectMany(QueriesThatFind));
        }

        DiscardResults([.. changed.SelectMany(query => query.Readers), .. removed, .. _expiring], changed);
        _expiring.Clear();
        return keys;
    }

    /// <summary>Runs the rules for a document that has no result.</summary>
    /// <param name="input">Has this index as its related resources.</param>
    public ValidationResult Validate(IndexedDocument document, RuleInput input)
    {
        _read.Clear();
        document.Result = ShareTexts(RuleSet.Validate(input));
        document.Queries = [.. _read];
        foreach (var query in _read)
            query.Readers.Add(document);
        // Exceptions expire, so their results depend on the time of the commit.
        if (SeverityPolicy.ExceptionsOf(document.Value).Any())
            _expiring.Add(document);
        return document.Result;
    }

    /// <summary>Returns the first resource with the key, or null. This does not count as a query of a rule.</summary>
    public DesiredResource? FindDesired(ResourceKey key) =>
        _queries.GetValueOrDefault(QueryOf(key))?.Found is [var first, ..] ? first.Content.Desired : null;

    public Resource? Find(ResourceKey key) => Read(QueryOf(key)).FirstOrDefault();

    public IEnumerable<Resource> InAllNamespaces(string kind) => Read(new RelatedQuery(kind));

    public IEnumerable<Resource> OfKind(string kind, string @namespace) => Read(new RelatedQuery(kind, @namespace));

    public IEnumerable<T> FindByIndex<T>(ResourceIndex<T> index, string @namespace, string key)
        where T : Resource
    {
        var kind = typeof(T).Name;
        if (_indexes.TryAdd(index, kind))
        {
            foreach (var document in Get(new RelatedQuery(kind)).Found)
                Get(RelatedQuery.In(index, document.Value)).Found.Add(document);
        }
        return Read(new RelatedQuery(kind, @namespace, key, index)).Cast<T>();
    }

    /// <summary>Thousands of topics can have the same warning.</summary>
    private static ValidationResult ShareTexts(ValidationResult result) =>
        result.Violations.IsEmpty
            ? result
            : new([.. result.Violations.Select(found => found with { Detail = SharedText.Of(found.Detail) })]);

    private void DiscardResults(HashSet<IndexedDocument> documents, HashSet<IndexedQuery> affected)
    {
        foreach (var document in documents)
        {
            affected.UnionWith(document.Queries);
            (document.Result, document.Queries, document.File.WarningCount) = (null, [], null);
        }

        foreach (var query in affected)
        {
            query.Readers.RemoveAll(reader => reader.Result is null);
            if (query is { Found: [], Readers: [] })
                _queries.Remove(query.Query);
        }
    }

    private IEnumerable<Resource> Read(RelatedQuery query)
    {
        var indexed = Get(query);
        _read.Add(indexed);
        return indexed
            .Found.Where(document => !HasDuplicates || IsFirstOfKey(document.Content.Desired!))
            .Select(document => document.Value);
    }

    private bool IsFirstOfKey(DesiredResource desired) => ReferenceEquals(FindDesired(desired.Key), desired);

    /// <summary>No query finds a document that violates its schema.</summary>
    private IEnumerable<IndexedQuery> QueriesThatFind(IndexedDocument document)
    {
        if (document.Content.Desired is not { } desired)
            return [];
        var indexes = _indexes.Where(index => index.Value == desired.Key.Kind).Select(index => index.Key);
        return RelatedQuery.ThatFind(desired.Value, indexes).Select(Get);
    }

    private IndexedQuery Get(RelatedQuery query) =>
        _queries.TryGetValue(query, out var indexed) ? indexed : _queries[query] = new IndexedQuery(query);

    private static RelatedQuery QueryOf(ResourceKey key) => new(key.Kind, key.Namespace, key.Name);
}
