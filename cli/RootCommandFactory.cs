using System.CommandLine;
using System.CommandLine.Help;
using GitOpsKafka.Cli.Backups;
using GitOpsKafka.Cli.Check;
using GitOpsKafka.Cli.Clusters;
using GitOpsKafka.Cli.Commands;
using GitOpsKafka.Cli.Connectors;
using GitOpsKafka.Cli.Create;
using GitOpsKafka.Cli.Demo;
using GitOpsKafka.Cli.Docs;
using GitOpsKafka.Cli.Import;
using GitOpsKafka.Cli.Init;
using GitOpsKafka.Cli.Install;
using GitOpsKafka.Cli.Operations;
using GitOpsKafka.Cli.Rebalance;
using GitOpsKafka.Cli.Report;
using GitOpsKafka.Cli.Run;
using GitOpsKafka.Cli.Ui;
using GitOpsKafka.Cli.Usage;

namespace GitOpsKafka.Cli;

/// <summary>Builds the command tree. Add a new command here, to the group in which the help should list it.</summary>
internal static class RootCommandFactory
{
    public static RootCommand Create(CliServices services)
    {
        var root = new ProgramCommand(
            services.ProgramName,
            "Run Apache Kafka on Kubernetes from a Git repository. "
                + "If installed as kubectl-gitopskafka, it also works as the plugin 'kubectl gitopskafka'."
        );
        root.AddGroup(
            "Get started",
            DemoCommand.Create(services),
            InitCommand.Create(services),
            ImportCommand.Create(services)
        );
        root.AddGroup(
            "Write manifests",
            CreateCommand.Create(services),
            ValidateCommand.Create(services),
            PlanCommand.Create(services),
            RulesCommand.Create(services)
        );
        root.AddGroup(
            "Inspect",
            GetCommand.Create(services),
            StatusCommand.Create(services),
            ReasonsCommand.Create(services),
            ReportCommand.Create(services),
            AuditCommand.Create(services),
            OffsetsCommand.Create(services),
            UiCommand.Create(services)
        );
        root.AddGroup(
            "Operate",
            OperationsCommand.Create(services),
            ReconcileCommand.Create(services),
            SuspendCommands.CreateSuspend(services),
            SuspendCommands.CreateResume(services),
            RebalanceCommand.Create(services),
            ReplaceCommand.Create(services),
            BackupCommand.Create(services),
            RemoveFinalizersCommand.Create(services)
        );
        root.AddGroup(
            "Install and run",
            BootstrapCommand.Create(services),
            InstallCommand.Create(services),
            CheckCommand.Create(services),
            CheckUpgradeCommand.Create(services),
            UninstallCommand.Create(services),
            RunCommand.Create(services)
        );
        root.AddGroup(
            "Other",
            GenerateCommand.Create(services),
            CompletionCommand.Create(services),
            VersionCommand.Create(services),
            DocsCommand.Create(services),
            HelpCommand.Create(services)
        );

        foreach (var option in GlobalOptions.Create())
            root.Options.Add(option);
        root.Options.Add(CommonOptions.Verbose());
        foreach (var version in root.Options.OfType<VersionOption>())
            version.Description = "Print the version.";
        foreach (var help in root.Options.OfType<HelpOption>())
        {
            help.Action = new HelpPageAction();
            help.Description = "Show the help of the command.";
            // These aliases are valid paths.
            help.Aliases.Remove("/h");
            help.Aliases.Remove("/?");
        }

        return root;
    }
}
