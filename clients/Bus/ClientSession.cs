namespace GitOpsKafka.Clients.Bus;

/// <summary>Runs a client of the event topic for as long as its connection settings are current.</summary>
internal static class ClientSession
{
    /// <summary>Returns when the client ends, or has stopped after a change. The caller then connects again.</summary>
    /// <param name="run">Runs the client. Its token is also canceled after a change.</param>
    /// <param name="waitForChange">Completes when the settings have changed.</param>
    public static async Task RunAsync(
        Func<CancellationToken, Task> run,
        Func<CancellationToken, Task> waitForChange,
        CancellationToken cancellationToken
    )
    {
        using var session = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var watching = CancelOnChangeAsync(waitForChange, session);
        try
        {
            await run(session.Token);
        }
        catch (OperationCanceledException) when (session.IsCancellationRequested)
        {
            // Only a stopping process is reported.
            cancellationToken.ThrowIfCancellationRequested();
        }
        finally
        {
            await session.CancelAsync();
            await watching.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private static async Task CancelOnChangeAsync(
        Func<CancellationToken, Task> waitForChange,
        CancellationTokenSource session
    )
    {
        await waitForChange(session.Token);
        await session.CancelAsync();
    }
}
