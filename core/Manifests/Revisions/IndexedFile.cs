namespace GitOpsKafka.Core.Manifests.Revisions;

/// <summary>
/// A file in a <see cref="DocumentIndex"/>, with the results of its last validation. Not thread-safe.
/// </summary>
internal sealed class IndexedFile
{
    public IndexedFile(ManifestFile content)
    {
        Content = content;
        HasTotals = content.AliasNodes > 0 || !content.Skipped.IsEmpty;
        Documents =
        [
            .. content
                .Documents.Where(document => document.Value is not null)
                .Select((document, position) => new IndexedDocument(this, position, document)),
        ];
    }

    public ManifestFile Content { get; }

    /// <summary>Whether the file adds to the commit's totals of aliases, skipped documents or deletions.</summary>
    public bool HasTotals { get; }

    /// <summary>The documents that the rules validate.</summary>
    public IndexedDocument[] Documents { get; }

    /// <summary>The number of warnings of a valid file; null if the file must be checked again.</summary>
    public int? WarningCount { get; set; }
}

/// <summary>A document of an <see cref="IndexedFile"/>. Not thread-safe.</summary>
internal sealed class IndexedDocument(IndexedFile file, int position, ManifestDocument content)
{
    /// <summary>Sorts by the name of the file, and then by the position in the file.</summary>
    public static Comparer<IndexedDocument> Order { get; } =
        Comparer<IndexedDocument>.Create(
            (first, second) =>
                first.File == second.File
                    ? first.Position.CompareTo(second.Position)
                    : string.CompareOrdinal(first.File.Content.File, second.File.Content.File)
        );

    public IndexedFile File => file;

    public ManifestDocument Content => content;

    public Resource Value => content.Value!;

    /// <summary>The result of the rules; null if they must run again.</summary>
    public ValidationResult? Result { get; set; }

    /// <summary>The queries of the rules, on which the result depends.</summary>
    public IndexedQuery[] Queries { get; set; } = [];

    private int Position => position;
}

/// <summary>A query in a <see cref="DocumentIndex"/>. Not thread-safe.</summary>
internal sealed class IndexedQuery(RelatedQuery query)
{
    public RelatedQuery Query => query;

    /// <summary>The documents that the query finds, sorted by <see cref="IndexedDocument.Order"/>.</summary>
    public List<IndexedDocument> Found { get; } = new(capacity: 1);

    /// <summary>The documents whose results depend on the query.</summary>
    public List<IndexedDocument> Readers { get; } = [];
}
