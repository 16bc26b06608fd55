using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.Ui.Hosting;

namespace GitOpsKafka.Ui;

internal static class Program
{
    internal static Task<int> Main(string[] args) =>
        ProcessEntry.RunAsync(
            ConsoleSwitches.Table,
            args,
            () => ConsoleHost.Create(args),
            ConsoleHost.MapConsoleProcess
        );
}
