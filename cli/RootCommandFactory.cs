using System.CommandLine;
using System.CommandLine.Help;
using GitOpsKafka.Cli.Backups;
using GitOpsKafka.Cli.Check;
using GitOpsKafka.Cli.Clusters;
using GitOpsKafka.Cli.Commands;
using GitOpsKafka.Cli.Connectors;
using GitOpsKafka.Cli.Create;
using GitOpsKafka.Cli.Demo.Commands;
using GitOpsKafka.Cli.Docs;
using GitOpsKafka.Cli.Import.Commands;
using GitOpsKafka.Cli.Init;
using GitOpsKafka.Cli.Install.Commands;
using GitOpsKafka.Cli.Operations;
using GitOpsKafka.Cli.Rebalance;
using GitOpsKafka.Cli.Report;
using GitOpsKafka.Cli.Run.Commands;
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
            DemoCommand.Help.Bind(command => new DemoCommand(command, services)),
            InitCommand.Help.Bind(command => new InitCommand(command, services)),
            ImportCommand.Help.Bind(command => new ImportCommand(command, services))
        );
        root.AddGroup(
            "Write manifests",
            CreateCommand.Create(services),
            ValidateCommand.Help.Bind(command => new ValidateCommand(command, services)),
            PlanCommand.Create(services),
            RulesCommand.Help.Bind(command => new RulesCommand(command, services))
        );
        root.AddGroup(
            "Inspect",
            GetCommand.Help.Bind(command => new GetCommand(command, services)),
            StatusCommand.Help.Bind(command => new StatusCommand(command, services)),
            ReasonsCommand.Help.Bind(command => new ReasonsCommand(command, services)),
            ReportCommand.Help.Bind(command => new ReportCommand(command, services)),
            AuditCommand.Create(services),
            OffsetsCommand.Help.Bind(command => new OffsetsCommand(command, services)),
            UiCommand.Help.Bind(command => new UiCommand(command, services))
        );
        root.AddGroup(
            "Operate",
            OperationsCommand.Create(services),
            ReconcileCommand.Help.Bind(command => new ReconcileCommand(command, services)),
            SuspendCommands.SuspendHelp.Bind(command => new SuspendCommands(command, services, shouldSuspend: true)),
            SuspendCommands.ResumeHelp.Bind(command => new SuspendCommands(command, services, shouldSuspend: false)),
            RebalanceCommand.Create(services),
            ReplaceCommand.Help.Bind(command => new ReplaceCommand(command, services)),
            BackupCommand.Create(services),
            RemoveFinalizersCommand.Help.Bind(command => new RemoveFinalizersCommand(command, services))
        );
        root.AddGroup(
            "Install and run",
            BootstrapCommand.Help.Bind(command => new BootstrapCommand(command, services)),
            InstallCommand.Help.Bind(command => new InstallCommand(command, services)),
            CheckCommand.Help.Bind(command => new CheckCommand(command, services)),
            CheckUpgradeCommand.Help.Bind(command => new CheckUpgradeCommand(command, services)),
            UninstallCommand.Help.Bind(command => new UninstallCommand(command, services)),
            RunCommand.Help.Bind(command => new RunCommand(command, services))
        );
        root.AddGroup(
            "Other",
            GenerateCommand.Help.Bind(command => new GenerateCommand(command, services)),
            CompletionCommand.Help.Bind(command => new CompletionCommand(command, services)),
            VersionCommand.Help.Bind(command => new VersionCommand(command, services)),
            DocsCommand.Help.Bind(command => new DocsCommand(command, services)),
            HelpCommand.Help.Bind(command => new HelpCommand(command, services))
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
