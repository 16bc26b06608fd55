using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// A TCP port on 127.0.0.1 that stays reserved until it is disposed, even while nothing listens on it, so that a server
/// can restart on the same port. The port is unique among all processes that use this type.
/// </summary>
/// <remarks>
/// Binding to port 0 yields a port in the ephemeral range (32768 to 60999 by default), which any outgoing connection
/// can take while the server is down. This type therefore uses a range below both the ephemeral ports and the NodePorts
/// (30000).
/// </remarks>
public sealed class LoopbackPort : IDisposable
{
    /// <summary>The IPv4 loopback address.</summary>
    public const string Host = "127.0.0.1";

    private const int RangeStart = 20000;
    private const int RangeEnd = 30000;

    private readonly FileStream _reservation;

    private LoopbackPort(int number, FileStream reservation)
    {
        Number = number;
        _reservation = reservation;
    }

    /// <summary>The port number, from 20000 to 29999 inclusive.</summary>
    public int Number { get; }

    /// <summary>The address in the form 127.0.0.1:PORT.</summary>
    public string Address => string.Create(CultureInfo.InvariantCulture, $"{Host}:{Number}");

    /// <summary>Reserves a port that is not in use.</summary>
    /// <exception cref="InvalidOperationException">No free port was found in 1,000 attempts.</exception>
    public static LoopbackPort Reserve()
    {
        var folder = Directory.CreateDirectory(Path.Combine(Path.GetTempPath(), "gitopskafka-ports")).FullName;
        for (var attempt = 0; attempt < 1000; attempt++)
        {
            var number = RandomNumberGenerator.GetInt32(RangeStart, RangeEnd);
            if (TryLock(Path.Combine(folder, number.ToString(CultureInfo.InvariantCulture))) is not { } reservation)
            {
                continue;
            }

            if (IsFree(number))
            {
                return new LoopbackPort(number, reservation);
            }

            reservation.Dispose();
        }

        throw new InvalidOperationException($"No free loopback port between {RangeStart} and {RangeEnd - 1}.");
    }

    /// <summary>Returns whether a server accepts connections on the port.</summary>
    public async Task<bool> IsListeningAsync(CancellationToken cancellationToken)
    {
        using var client = new TcpClient();
        try
        {
            await client.ConnectAsync(IPAddress.Loopback, Number, cancellationToken);
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _reservation.Dispose();

    /// <inheritdoc/>
    public override string ToString() => Number.ToString(CultureInfo.InvariantCulture);

    // FileShare.None uses flock(2) on Linux, so the kernel releases the lock however the process exits.
    private static FileStream? TryLock(string path)
    {
        try
        {
            return new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException)
        {
            return null;
        }
    }

    private static bool IsFree(int number)
    {
        try
        {
            using var listener = new TcpListener(IPAddress.Any, number);
            listener.Start();
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}
