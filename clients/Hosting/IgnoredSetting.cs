namespace GitOpsKafka.Clients.Hosting;

/// <summary>
/// A setting that has no effect, although it is no error. A program warns about each at startup. Register one as a
/// service if another key disables it. Immutable.
/// </summary>
/// <param name="Reason">Why the key has no effect, and the remedy. It never contains the value.</param>
public sealed record IgnoredSetting(string Key, string Reason)
{
    public override string ToString() => $"{Key} is ignored: {Reason}";
}
