using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Tests.Support;

/// <summary>Sends the lines of all categories to one logger.</summary>
internal sealed class SingleLoggerProvider(ILogger logger) : ILoggerProvider
{
    public ILogger CreateLogger(string categoryName) => logger;

    public void Dispose() { }
}
