namespace GitOpsKafka.Cli.Import.Writing;

/// <summary>What an import did with one file. The member names are a stable interface.</summary>
internal enum FileOutcome
{
    Created,

    /// <summary>The file already had the same content.</summary>
    Unchanged,

    /// <summary>The file has other content, and was not modified.</summary>
    Kept,

    Overwritten,
}
