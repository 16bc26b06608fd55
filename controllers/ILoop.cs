namespace GitOpsKafka.Controllers;

/// <summary>Background work that runs for the lifetime of the process.</summary>
internal interface ILoop
{
    /// <summary>Runs until it is canceled.</summary>
    Task RunAsync(CancellationToken cancellationToken);
}
