namespace GitOpsKafka.Cli.Demo.Serving;

/// <summary>
/// Supplies the prerequisites of each revision before the reconciler plans it, and keeps the result of the last read
/// for the terminal. Its properties are thread-safe.
/// </summary>
internal sealed class DemoSource(IDesiredSource source, Action<IReadOnlyCollection<Resource>> supply) : IDesiredSource
{
    private readonly TaskCompletionSource _firstRead = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile Revision? _active;
    private volatile string? _failure;

    public ResourceKey Key => source.Key;

    /// <summary>Completes when the first read has succeeded or failed.</summary>
    public Task FirstRead => _firstRead.Task;

    /// <summary>The last valid revision; null if there is none.</summary>
    public Revision? Active => _active;

    /// <summary>Why the last read failed; null if it succeeded.</summary>
    public string? Failure => _failure;

    public async Task<Revision> ReadAsync(CancellationToken cancellationToken)
    {
        try
        {
            var revision = await source.ReadAsync(cancellationToken);
            var valid = revision.IsValid ? revision : revision.LastValid;
            if (valid is not null && !ReferenceEquals(valid, _active))
            {
                supply([.. valid.Resources.Values.Select(desired => desired.Value)]);
                _active = valid;
            }

            _failure = null;
            return revision;
        }
        catch (Exception failure) when (failure is not OperationCanceledException)
        {
            _failure = failure.Message;
            throw;
        }
        finally
        {
            _firstRead.TrySetResult();
        }
    }
}
