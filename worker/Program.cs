using GitOpsKafka.Core.Rendering;
using GitOpsKafka.Worker.Downloads;

namespace GitOpsKafka.Worker;

internal static class Program
{
    internal static Task<int> Main(string[] args) =>
        args is [DownloadContainer.Command, var listFile]
            ? new Downloader(Environment.GetEnvironmentVariable, Console.Out, "/dev/termination-log").RunAsync(
                listFile,
                CancellationToken.None
            )
            : ProcessEntry.RunAsync(WorkerSwitches.Table, args, () => Create(args));

    private static WebApplication Create(string[] args)
    {
        var builder = ProcessHost.CreateBuilder();
        builder.Configuration.AddProcessSettings(args, WorkerSwitches.Table);
        builder.AddWorkerProcess();
        var application = builder.Build();
        application.MapOperations();
        return application;
    }
}
