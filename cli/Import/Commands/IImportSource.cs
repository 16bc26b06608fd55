namespace GitOpsKafka.Cli.Import.Commands;

/// <summary>
/// One value of <c>import --from</c>. A source only reads and converts. <see cref="ImportCommand"/> validates the
/// manifests, writes the files and prints the report. The command rejects the options that a source adds if another
/// source is selected.
/// </summary>
internal interface IImportSource
{
    /// <summary>The value of <c>--from</c>.</summary>
    string Name { get; }

    /// <param name="namespace">The valid value of <c>--namespace</c>, or null if it is not set.</param>
    /// <exception cref="CommandException">An option is invalid, or the input cannot be read.</exception>
    Task<ImportResult> ReadAsync(string? @namespace, CancellationToken cancellationToken);
}
