namespace GitOpsKafka.Tests.Support.Faults;

/// <summary>Injects the faults of a plan into the calls of one process.</summary>
/// <param name="unavailable">Creates the exception for a call that was not executed or whose response was lost.</param>
internal sealed class FaultInjector(FaultPlan plan, ProcessIncarnation process, Func<string, Exception> unavailable)
{
    /// <summary>
    /// Runs a call with faults in this order: latency, a crash, unavailability, the call itself, a crash, and a lost
    /// response.
    /// </summary>
    /// <param name="call">A description of the call for the trace and for error messages.</param>
    public async Task<T> CallAsync<T>(string call, Func<Task<T>> inner, CancellationToken cancellationToken)
    {
        await BeforeCallAsync(call, cancellationToken);
        var result = await inner();
        MaybeCrash("crash after", call);
        MaybeFail(plan.Rates.LostResponse, "lost response", call);
        process.ThrowIfCrashed();
        return result;
    }

    public Task CallAsync(string call, Func<Task> inner, CancellationToken cancellationToken) =>
        CallAsync(
            call,
            async () =>
            {
                await inner();
                return true;
            },
            cancellationToken
        );

    public async Task BeforeCallAsync(string call, CancellationToken cancellationToken)
    {
        process.ThrowIfCrashed();
        if (plan.Occurs(plan.Rates.Latency))
            await Task.Delay(plan.RandomDelay(plan.Rates.MaxLatency), plan.Clock, cancellationToken);
        process.ThrowIfCrashed();
        MaybeCrash("crash before", call);
        if (plan.IsPartitioned)
            throw unavailable(call);
        MaybeFail(plan.Rates.Unavailable, "unavailable", call);
    }

    public bool Occurs(double probability, string fault, string call)
    {
        if (!plan.Occurs(probability))
            return false;
        plan.Record(process, fault, call);
        return true;
    }

    public async Task MaybeLagAsync(CancellationToken cancellationToken)
    {
        if (plan.Occurs(plan.Rates.WatchLag))
            await Task.Delay(plan.RandomDelay(plan.Rates.MaxWatchLag), plan.Clock, cancellationToken);
        process.ThrowIfCrashed();
    }

    private void MaybeCrash(string fault, string call)
    {
        if (!Occurs(plan.Rates.Crash / 2, fault, call))
            return;
        process.Crash();
        process.ThrowIfCrashed();
    }

    private void MaybeFail(double probability, string fault, string call)
    {
        if (Occurs(probability, fault, call))
            throw unavailable(call);
    }
}
