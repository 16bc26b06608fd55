namespace GitOpsKafka.Cli.Install;

/// <summary>Tells the user what an installation does. Notes and warnings are not part of its result.</summary>
internal interface IInstallReporter
{
    void Report(string text);

    void ReportSuccess(string text);

    void Note(string text);

    void Warn(string text);
}
